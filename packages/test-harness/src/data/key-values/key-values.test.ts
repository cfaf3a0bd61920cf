import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import type { OpenedClient, Target } from '@tikv-client/workloads';
import { MemoryTarget } from '@tikv-client/workloads/internal';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { fileWorkload } from './file-workload.js';
import { KeySample } from './key-sample.js';
import { readKeyValues } from './read-key-values.js';

/** Streams the bytes in chunks of `size`. */
async function* chunksOf(bytes: Uint8Array, size: number): AsyncIterable<Uint8Array> {
  for (let from = 0; from < bytes.length; from += size) yield bytes.subarray(from, from + size);
}

async function recordsOf(file: string, content: string | Uint8Array, size = 7): Promise<string[]> {
  const records: string[] = [];
  for await (const { pairs } of readKeyValues(file, {
    open: () => chunksOf(Buffer.from(content), size),
    canReopen: true,
  }))
    for (const { key, value } of pairs)
      records.push(`${Buffer.from(key).toString('latin1')}=${Buffer.from(value).toString('latin1')}`);
  return records;
}

describe('files of keys and values', () => {
  test.each([
    ['a.jsonl', '{"key":"a","value":"1"}\r\n\n{"value":"2","key":"b","more":[]}', ['a=1', 'b=2']],
    ['a.jsonl', '\ufeff{"key":"a","value":""}\n', ['a=']],
    ['a.tsv', String.raw`a${'\t'}1\t2\\n` + '\nb\t', ['a=1\t2\\n', 'b=']],
    ['a.tsv', String.raw`a${'\t'}\"1\"` + '\n  \nkey\tvalue', ['a="1"', 'key=value']],
    ['a.jsonl', Buffer.from('\ufeff{"key":"a","value":"1"}\r\n', 'utf16le'), ['a=1']],
    ['a.tsv', 'Key\tValue\na\t1\n\t\n', ['a=1']],
    ['a.tsv', 'value\tkey\n1\ta\n\tb', ['a=1', 'b=']],
    ['a.tsv', '\r\nnote\t Value\tKEY\t\r\nx\t1\\t2\ta\t\r\n', ['a=1\t2']],
    ['a.tsv', 'sep=\t\nvalue\tkey\n1\ta', ['a=1']],
    ['a.tsv', 'value\tkey\n"1"\ta', ['a=1']],
    // These are valid without quoting rules, so their quotes are data.
    ['a.tsv', 'a\t"1\nb\t2"\nc\t"say "x""\\n', ['a="1', 'b=2"', 'c="say "x""\n']],
    ['a.tsv', 'a\tC:\\temp\n"b"\t"1 ""x"""\n', ['a=C:\\temp', 'b=1 "x"']],
    ['a.tsv', 'a\t"1\n2"\nb\t3', ['a=1\n2', 'b=3']],
    ['a.tsv', Buffer.from('\ufeff"a"\t1\r\n', 'utf16le'), ['a=1']],
    ['A.CSV', '\ufeffa,"1,""2""\r\n3"\r\n,\r\nb,\\n\rc,,,', ['a=1,"2"\r\n3', 'b=\\n', 'c=']],
    ['a.csv', 'a;1,5\nb;2\n', ['a=1,5', 'b=2']],
    ['a.csv', 'sep=;\r\na;1,5\r\n', ['a=1,5']],
    ['a.csv', 'note;Value;Key\nx;1,5;a\n', ['a=1,5']],
    ['a.csv', 'key, value\na, "1"\n', ['a=1']],
  ])('%s: %j', async (file, content, records) => {
    expect(await recordsOf(file, content)).toEqual(records);
  });

  test.each([
    ['a.jsonl', '{"key":"a","value":"1"}\n{"key":"b" "value":"1"}\n', 'line 2, column 12: invalid JSON: '],
    ['a.jsonl', '{"key":"b","value":null}', 'line 1, column 20: value must be a string, got null'],
    ['a.jsonl', '{"key":"","value":""}', 'line 1, column 8: key must not be empty'],
    ['a.jsonl', ' {"key":"b"}', 'line 1, column 2: the object has no "value"'],
    ['a.jsonl', '[1]', 'line 1, column 1: expected an object with the strings "key" and "value"'],
    ['a.jsonl', Buffer.from('{"key":"\u00fc\u00fc\u00ff"}', 'latin1'), 'line 1, column 9: invalid UTF-8'],
    ['a.jsonl', '['.repeat(70), 'line 1, column 65: nested more than 64 levels deep'],
    ['a.tsv', 'b\t"say "x""\n"a"\t1', 'line 1, column 1: text follows a closing quote'],
    ['a.csv', 'a,"1\r\n2"\r\nb,1,2', 'line 3, column 1: expected 2 fields, found 3'],
    ['a.csv', 'My records\na,1', 'line 1, column 1: expected 2 fields, found 1'],
    ['a.csv', 'a,1\nb,"2\nc,3', 'line 2, column 1: a quote is not closed'],
    ['a.csv', 'My records,\n,\nkey,value\na,1', 'line 1, column 1: a title precedes the header'],
    ['a.csv', 'a, 1\nb, 2', 'line 1, column 1: most values start with a space'],
    ['a.csv', 'a,1\n,2', 'line 2, column 1: the key must not be empty'],
    ['a.csv', 'a;1,5\nb;2,5', 'line 1, column 1: the separator may be "," or ";"; add a header line'],
    ['a.csv', Buffer.from('a,1\nb,\u00fc', 'latin1'), 'line 2, column 1: invalid UTF-8'],
    ['a.tsv', 'a\t1\n\u00fcb', 'line 2, column 3: the line ends without a tab'],
    ['a.tsv', 'My records\t\n\t\nkey\tvalue\na\t1', 'line 1, column 1: a title precedes the header'],
    ['a.tsv', 'My records\nvalue\tkey\n1\ta', 'line 1, column 1: a title precedes the header'],
    ['a.tsv', 'value\tkey\n1\t', 'line 2, column 3: the key must not be empty'],
    ['a.tsv', 'key\tvalue\tnote\na\t1\tx\ty', 'line 2, column 6: unexpected tab after 3 fields'],
    ['a.tsv', '\t1', 'line 1, column 1: the key must not be empty'],
    ['a.tsv', '\u00fc\t1\t2', 'line 1, column 4: unexpected second tab'],
    ['a.tsv', String.raw`a${'\t'}\\\x`, 'line 1, column 5: a backslash must start'],
  ])('%s: %j is rejected: %s', async (file, content, message) => {
    await expect(recordsOf(file, content)).rejects.toThrow(`${file}: ${message}`);
  });

  test('a TSV file round-trips arbitrary bytes, at any chunk size', async () => {
    const escape = (text: string): string =>
      text
        .replaceAll('\\', '\\\\')
        .replaceAll('\t', '\\t')
        .replaceAll('\n', '\\n')
        .replaceAll('\r', '\\r')
        .replaceAll('"', '\\"');
    const text = fc.array(fc.integer({ min: 0, max: 255 })).map((codes) => String.fromCharCode(...codes));
    const pairs = fc.array(
      fc.tuple(
        text.filter((key) => key !== '' && !key.startsWith('\u00ef')),
        text,
      ),
    );
    await fc.assert(
      fc.asyncProperty(pairs, fc.integer({ min: 1, max: 20 }), async (records, size) => {
        const lines = records.map(([key, value]) => `${escape(key)}\t${escape(value)}\n`);
        // A zero byte beside a separator can make the file look like UTF-16, which is a documented limit.
        const content = Buffer.from(lines.join(''), 'latin1');
        fc.pre(
          ['\t', '\n', '"', ',', ';'].every((mark) => !content.includes(`\0${mark}`) && !content.includes(`${mark}\0`)),
        );
        const found = await recordsOf('a.tsv', content, size);
        expect(found).toEqual(records.map(([key, value]) => `${key}=${value}`));
      }),
    );
  });

  test('a TSV file that is longer than the sample for its header loses no record', async () => {
    const keys = Array.from({ length: 6000 }, (_, at) => `key ${at}`);
    const text = `value\tkey\r\n${keys.map((key) => `a\\tb\t${key}\r\n`).join('')}`;
    expect(await recordsOf('a.tsv', text, 101)).toEqual(keys.map((key) => `${key}=a\tb`));
  });

  test('a CSV file that is longer than the sample for its separator loses no record', async () => {
    const records = Array.from({ length: 5000 }, (_, at) => [`key ${at}`, `a;\n"${at}"`] as const);
    const text = records.map(([key, value]) => `${key};"${value.replaceAll('"', '""')}"\r\n`).join('');
    expect(await recordsOf('a.csv', text, 4099)).toEqual(records.map((record) => record.join('=')));
  });

  test('a sample stays within its size, and keeps the last value of each of its keys', () => {
    const sample = new KeySample(100);
    for (const round of ['old', 'new'])
      for (let at = 0; at < 5000; at++) sample.add(Buffer.from(`key ${at}`), Buffer.from(`${round} ${at}`));
    expect(sample.size).toBeGreaterThan(20);
    expect(sample.size).toBeLessThanOrEqual(100);
    for (const key of sample.keys())
      expect(sample.contradicts(key, Buffer.from(key.replace('key', 'new')))).toBeUndefined();
  });
});

describe('a workload on a file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'harness-data-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('detects a lost record, and passes if none is lost', async () => {
    const file = join(folder, 'a.tsv');
    writeFileSync(file, Array.from({ length: 1500 }, (_, at) => `k${at}\t${at}\n`).join(''));
    const store = new MemoryTarget();
    const client = { raw: store } as unknown as OpenedClient;
    const messages: string[] = [];
    const job = fileWorkload(file, 'raw').open({
      clock: new SimulatedClock(),
      settings: { records: 1, valueBytes: 1, accounts: 2, concurrency: 4, maxHistory: 1, seed: 1 },
      target: {} as Target,
      prefix: Buffer.from('p/'),
      random: new SeededRandom(1),
      signal: new AbortController().signal,
      say: (what) => messages.push(what),
    });
    await job.load(client);
    expect([store.keys().length, messages.at(-1)]).toEqual([1500, expect.stringMatching(/^1500 records loaded/)]);
    const results = async (): Promise<string[]> => (await job.verify(client)).map(({ result }) => result);
    expect(await results()).toEqual(['held', 'held']);
    await store.delete(Buffer.from('p/k77'));
    expect(await results()).toEqual(['held', 'violated']);
  });
});
