import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { HeaderBlock } from './header-block.js';
import { HpackDecoder } from './hpack-decoder.js';
import { HeaderTemplate, HpackEncoder } from './hpack-encoder.js';
import type { HeaderPair } from './hpack-encoder.js';
import { decodeHuffman, huffmanLength, writeHuffman } from './huffman.js';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(/\s/g, ''), 'hex');
const pairs = (block: HeaderBlock): string[] => block.fields.map(({ name, value }) => `${name}: ${value}`);
const whole = (decoder: HpackDecoder, bytes: Buffer): HeaderBlock => decoder.decode(bytes, 0, bytes.length);

/**
 * The examples of RFC 7541, appendix C: the table's capacity, and for each block its bytes, its fields and the
 * resulting table size.
 */
const examples: readonly [string, number, readonly [string, readonly string[], number][]][] = [
  [
    'C.2.1',
    4096,
    [['400a 6375 7374 6f6d 2d6b 6579 0d63 7573 746f 6d2d 6865 6164 6572', ['custom-key: custom-header'], 55]],
  ],
  ['C.2.2', 4096, [['040c 2f73 616d 706c 652f 7061 7468', [':path: /sample/path'], 0]]],
  ['C.2.3', 4096, [['1008 7061 7373 776f 7264 0673 6563 7265 74', ['password: secret'], 0]]],
  ['C.2.4', 4096, [['82', [':method: GET'], 0]]],
  [
    'C.3: requests without Huffman code',
    4096,
    [
      [
        '8286 8441 0f77 7777 2e65 7861 6d70 6c65 2e63 6f6d',
        [':method: GET', ':scheme: http', ':path: /', ':authority: www.example.com'],
        57,
      ],
      [
        '8286 84be 5808 6e6f 2d63 6163 6865',
        [':method: GET', ':scheme: http', ':path: /', ':authority: www.example.com', 'cache-control: no-cache'],
        110,
      ],
      [
        '8287 85bf 400a 6375 7374 6f6d 2d6b 6579 0c63 7573 746f 6d2d 7661 6c75 65',
        [
          ':method: GET',
          ':scheme: https',
          ':path: /index.html',
          ':authority: www.example.com',
          'custom-key: custom-value',
        ],
        164,
      ],
    ],
  ],
  [
    'C.4: requests with Huffman code',
    4096,
    [
      [
        '8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff',
        [':method: GET', ':scheme: http', ':path: /', ':authority: www.example.com'],
        57,
      ],
      [
        '8286 84be 5886 a8eb 1064 9cbf',
        [':method: GET', ':scheme: http', ':path: /', ':authority: www.example.com', 'cache-control: no-cache'],
        110,
      ],
      [
        '8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf',
        [
          ':method: GET',
          ':scheme: https',
          ':path: /index.html',
          ':authority: www.example.com',
          'custom-key: custom-value',
        ],
        164,
      ],
    ],
  ],
  [
    'C.6: responses, with a table that has to forget',
    256,
    [
      [
        '4882 6402 5885 aec3 771a 4b61 96d0 7abe 9410 54d4 44a8 2005 9504 0b81 66e0 82a6 2d1b ff6e 919d 29ad 1718 63c7 8f0b 97c8 e9ae 82ae 43d3',
        [
          ':status: 302',
          'cache-control: private',
          'date: Mon, 21 Oct 2013 20:13:21 GMT',
          'location: https://www.example.com',
        ],
        222,
      ],
      [
        '4883 640e ffc1 c0bf',
        [
          ':status: 307',
          'cache-control: private',
          'date: Mon, 21 Oct 2013 20:13:21 GMT',
          'location: https://www.example.com',
        ],
        222,
      ],
      [
        '88c1 6196 d07a be94 1054 d444 a820 0595 040b 8166 e084 a62d 1bff c05a 839b d9ab 77ad 94e7 821d d7f2 e6c7 b335 dfdf cd5b 3960 d5af 2708 7f36 72c1 ab27 0fb5 291f 9587 3160 65c0 03ed 4ee5 b106 3d50 07',
        [
          ':status: 200',
          'cache-control: private',
          'date: Mon, 21 Oct 2013 20:13:22 GMT',
          'location: https://www.example.com',
          'content-encoding: gzip',
          'set-cookie: foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1',
        ],
        215,
      ],
    ],
  ],
];

test.each(examples)('RFC 7541 %s', (_name, tableBytes, blocks) => {
  const decoder = new HpackDecoder(tableBytes, 65_536);
  for (const [bytes, fields, size] of blocks) {
    expect(pairs(whole(decoder, hex(bytes)))).toEqual(fields);
    expect(decoder.tableSize).toBe(size);
  }
});

const octets = fc.string({
  unit: fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code)),
  maxLength: 60,
});

test('every text round-trips through the Huffman code', () => {
  fc.assert(
    fc.property(octets, (text) => {
      const bytes = Buffer.alloc(huffmanLength(text));
      expect(writeHuffman(text, bytes, 0)).toBe(bytes.length);
      expect(decodeHuffman(bytes, 0, bytes.length)).toBe(text);
    }),
  );
});

describe('the decoder reads what the encoder sends, at any table size', () => {
  const name = fc.constantFrom(':path', 'x-a', 'x-b', 'grpc-timeout', 'authorization', 'te');
  const value = fc.oneof(fc.constantFrom('/a.B/C', '5000m', 'trailers', ''), octets, fc.constant('long'.repeat(300)));
  const fields = fc.array(fc.tuple(name, value), { maxLength: 5 });
  const step = fc.record({
    template: fc.nat(2),
    extra: fields,
    resize: fc.option(fc.constantFrom(0, 40, 200, 4096, 65_536)),
  });

  test('block by block, with templates, changing values and tables that shrink and grow', () => {
    fc.assert(
      fc.property(fc.tuple(fields, fields, fields), fc.array(step, { maxLength: 30 }), (bodies, steps) => {
        const encoder = new HpackEncoder();
        const decoder = new HpackDecoder(65_536, 65_536);
        const templates = bodies.map((body) => new HeaderTemplate(body));
        for (const { template, extra, resize } of steps) {
          if (resize !== null) encoder.limitTable(resize);
          const length = encoder.encode(templates[template] as HeaderTemplate, extra);
          const sent: readonly HeaderPair[] = [...(bodies[template] ?? []), ...extra];
          const block = decoder.decode(encoder.bytes, 0, length);
          expect(pairs(block)).toEqual(sent.map(([key, text]) => `${key}: ${text}`));
        }
      }),
    );
  });

  test('a repeated call takes one byte per field', () => {
    const encoder = new HpackEncoder();
    const template = new HeaderTemplate([
      [':method', 'POST'],
      [':path', '/test.Echo/Unary'],
      [':authority', 'localhost:2379'],
      ['te', 'trailers'],
    ]);
    expect(encoder.encode(template, [['grpc-timeout', '5000m']])).toBeGreaterThan(30);
    expect(encoder.encode(template, [['grpc-timeout', '5000m']])).toBe(5);
  });

  test('secrets never enter a table', () => {
    const encoder = new HpackEncoder();
    const template = new HeaderTemplate([['authorization', 'Bearer x']]);
    expect(encoder.encode(template)).toBe(encoder.encode(template));
    expect((encoder.bytes[0] ?? 0) & 0xf0).toBe(0x10);
  });
});

test.each([
  ['an unassigned index', 'be'],
  ['index 0', '80'],
  ['a text longer than the block', '400a 61'],
  ['an integer without end', 'ff ffff ffff ffff'],
  ['a table larger than allowed', '3fff ff03'],
  ['a resize between fields', '82 20'],
  ['Huffman padding longer than seven bits', '4082 ffff 0161'],
  ['Huffman padding of zeros', '4081 00 0161'],
])('%s is a compression error', (_what, bytes) => {
  expect(() => whole(new HpackDecoder(4096, 65_536), hex(bytes))).toThrow(expect.objectContaining({ code: 9 }));
});

test('an oversized header list is discarded but still updates the table, and a far larger one fails the connection', () => {
  const decoder = new HpackDecoder(4096, 1000);
  const big = hex(`400161 7f81 02 ${'62'.repeat(384)}`);
  expect(whole(decoder, Buffer.concat([big, hex('be be')]))).toMatchObject({ isTooLarge: true, fields: [] });
  expect(whole(decoder, hex('be')).get('a')).toBe('b'.repeat(384));
  expect(() => whole(decoder, Buffer.alloc(4000, 0xbe))).toThrow(expect.objectContaining({ code: 11 }));
});
