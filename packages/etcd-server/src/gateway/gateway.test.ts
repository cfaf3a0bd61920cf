import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import { describe, expect, test } from 'vitest';
import { decodeMessage } from './decode-message.js';
import { encodeMessage } from './encode-message.js';
import { parseJson } from './json-syntax.js';

const encode = (text: string, message: string): Uint8Array => {
  const [node] = Array.from(parseJson(text)).filter((parsed) => parsed !== undefined);
  const encoding = encodeMessage(node!, message, text);
  for (;;) {
    const step = encoding.next();
    if (step.done === true) return step.value;
  }
};

describe('messages as JSON', () => {
  test('accepts proto and camel-case names, quoted and plain numbers, enum names and numbers, and both base64 alphabets', () => {
    const written = [
      '{"key":"-_8=","range_end":"/w","limit":"9007199254740993","sort_order":"DESCEND","serializable":true}',
      '{ "key": "+/8", "rangeEnd": "/w==", "limit": 9007199254740993, "sortOrder": 2, "serializable": true, "new": {} }',
    ].map((text) => rpc.RangeRequest.decode(encode(text, 'etcdserverpb.RangeRequest')));
    expect(written[0]).toEqual(written[1]);
    expect(written[0]).toMatchObject({ limit: 2n ** 53n + 1n, sortOrder: 2, serializable: true });
    expect(Buffer.from(written[0]!.key)).toEqual(Buffer.from([0xfb, 0xff]));
  });

  test('omits default values, and nests lists and messages', () => {
    const kv = mvccpb.KeyValue.encode({
      key: Buffer.from('a"b'),
      createRevision: 2n ** 63n - 1n,
      modRevision: 0n,
      version: 1n,
      value: new Uint8Array(),
      lease: -1n,
    }).finish();
    expect(decodeMessage(kv, 'mvccpb.KeyValue')).toBe(
      '{"key":"YSJi","create_revision":"9223372036854775807","version":"1","lease":"-1"}',
    );
    const text =
      '{"success":[{"request_txn":{"compare":[{"target":"MOD","key":"YQ==","mod_revision":"0"}]}},{"request_put":{}}]}';
    expect(decodeMessage(encode(text, 'etcdserverpb.TxnRequest'), 'etcdserverpb.TxnRequest')).toBe(text);
    const filters = '{"create_request":{"filters":["NOPUT","NODELETE"]}}';
    const watch = rpc.WatchRequest.decode(encode(filters, 'etcdserverpb.WatchRequest'));
    expect(decodeMessage(rpc.WatchRequest.encode(watch).finish(), 'etcdserverpb.WatchRequest')).toBe(filters);
  });

  test.each([127, 330])('converts a transaction that is nested %i deep', (depth) => {
    const text = `${'{"success":[{"request_txn":'.repeat(depth)}{}${'}]}'.repeat(depth)}`;
    expect(decodeMessage(encode(text, 'etcdserverpb.TxnRequest'), 'etcdserverpb.TxnRequest')).toBe(text);
  });

  test('accepts a value of many megabytes', () => {
    const value = 'QUFB'.repeat(4_000_000);
    const put = rpc.PutRequest.decode(encode(`{"value":"${value}"}`, 'etcdserverpb.PutRequest'));
    expect(put.value.length).toBe(12_000_000);
  });

  test.each([
    ['{"key":"\u0001"}', 'invalid character in string literal'],
    ['{"key":', 'unexpected EOF'],
    ['{"key":"YQ', 'unexpected EOF'],
    ['{"key" 1}', "invalid character '1' after object key"],
    ['{"key":"YQ==" "limit":1}', `invalid character '"' after object key:value pair`],
    ['{"key":01}', "invalid character '1' after object key:value pair"],
    ['nonsense', "invalid character 'o' in literal null (expecting 'u')"],
    ['{"key":fals', 'unexpected EOF'],
    ['[1 2]', "invalid character '2' after array element"],
    [`${'['.repeat(2000)}`, 'exceeded max depth'],
    ['"text"', 'proto: syntax error (line 1:1): unexpected token "text"'],
    [
      '{\n  "limit": "9223372036854775808"}',
      'proto: (line 2:12): invalid value for int64 field limit: "9223372036854775808"',
    ],
    ['{"key":"a"}', 'proto: (line 1:8): invalid value for bytes field key: "a"'],
    ['{"sort_order":true}', 'proto: (line 1:15): invalid value for enum field sort_order: true'],
    ['{"range_end":"","rangeEnd":""}', 'proto: (line 1:17): duplicate field "rangeEnd"'],
  ])('%s is rejected: %s', (text, message) => {
    expect(() => encode(text, 'etcdserverpb.RangeRequest')).toThrow(message);
  });
});
