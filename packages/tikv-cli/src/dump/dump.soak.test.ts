import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import type { TxnPair } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import { systemFiles } from '../context/files.js';
import { inBlocks } from './blocks.js';
import { findResumePoint } from './dump-file.js';
import { encodeLine, startOfDump } from './dump-format.js';
import type { DumpRecord } from './dump-format.js';
import { readDump } from './read-dump.js';

const origin = { clusterId: 2n ** 64n - 1n, apiVersion: 'v2', keyspace: 'shop', timestamp: 2n ** 60n + 1n };
const header = { ...origin, data: 'txn', start: Buffer.from('a'), end: Buffer.from('x') } as const;
const first: DumpRecord = { kind: 'header', header };
const records = [first, block('a', 'b\xff'), block('c'), { kind: 'end' } as const];
const lines = encode(records);
const whole = Buffer.concat(lines);

function block(...keys: string[]): DumpRecord {
  return { kind: 'block', pairs: keys.map((key) => ({ key: Buffer.from(key, 'latin1'), value: Buffer.of(0, 10) })) };
}

function encode(list: readonly DumpRecord[]): Buffer[] {
  let position = startOfDump;
  return list.map((record) => {
    const encoded = encodeLine(position, record);
    position = encoded.position;
    return encoded.line;
  });
}

async function read(...chunks: (string | Uint8Array)[]): Promise<DumpRecord[]> {
  const found: DumpRecord[] = [];
  const source = Readable.from(chunks.map((chunk) => Buffer.from(chunk)));
  for await (const { record } of readDump(source, 'f')) found.push(record);
  return found;
}

/** Adds checksums as the format's page describes them, without the product's encoder. */
function sealed(...bodies: string[]): string[] {
  let sha256 = '';
  return bodies.map((json) => {
    const body = json.slice(0, -1);
    sha256 = createHash('sha256')
      .update(sha256 + body)
      .digest('hex');
    return `${body},"sha256":"${sha256}"}\n`;
  });
}

test('a dump reads back in chunks of any size, and after a transfer in text mode', async () => {
  expect(await read(...[...whole].map((byte) => Buffer.of(byte)))).toEqual(records);
  expect(await read(`\ufeff${whole.toString().replaceAll('\n', '\r\n')}\r\n`)).toEqual(records);
  expect(await read(whole.subarray(0, -1))).toEqual(records);
});

test('raw keys keep their expiry, in a version that readers of version 1 reject', async () => {
  const pairs = [
    { key: Buffer.from('a'), value: Buffer.of(), expiresAtSeconds: 2n ** 64n - 1n },
    { key: Buffer.from('b'), value: Buffer.of(1) },
  ];
  const raw: DumpRecord[] = [
    { kind: 'header', header: { ...header, data: 'raw' } },
    { kind: 'block', pairs },
    { kind: 'end' },
  ];
  const encoded = encode(raw);
  expect(await read(...encoded)).toEqual(raw);
  expect(encoded[0]!.toString()).toMatch(/^{"format":"tikv-dump","version":2,"data":"raw",/);
  expect(encoded[1]!.toString()).toContain('[["YQ==","","18446744073709551615"],["Yg==","AQ=="]]');
});

test('every truncation and every changed byte is detected', async () => {
  const bad = { kind: 'badDump' };
  for (let at = 0; at < whole.length - 1; at += 1) {
    await expect(read(whole.subarray(0, at))).rejects.toMatchObject(bad);
    await expect(read(Buffer.from(whole).fill(whole[at]! ^ 1, at, at + 1))).rejects.toMatchObject(bad);
  }
});

test.each([
  [[0, 2, 3], 'line 2 fails its checksum'],
  [[0, 2, 1, 3], 'line 2 fails its checksum'],
  [[0, 1, 1, 2, 3], 'line 3 fails its checksum'],
  [[0, 1, 2], 'no end record'],
  [[0, 1, 2, 3, 0], 'line 5 follows the end record'],
  [[1, 2, 3], 'not the header'],
])('the lines %j are rejected', async (order, message) => {
  await expect(read(...order.map((index) => lines[index]!))).rejects.toThrow(message);
});

test('a newer format version is rejected whatever follows it, and the error names the version', async () => {
  await expect(read('{"format":"tikv-dump","version":12,"cipher":"x"}\n')).rejects.toThrow('tikv-dump version 12');
});

test.each([
  ['{"pairs":[["Yg==","MQ=="],["YQ==","MQ=="]]}', 'out of order'],
  ['{"pairs":[["eA==","MQ=="]]}', "outside the dump's range"],
  ['{"pairs":[["Y!Q==","MQ=="]]}', 'invalid "pairs"'],
  ['{"pairs":[["YQ=="]]}', 'invalid "pairs"'],
  ['{"pairs":[["YQ==","MQ==","7"]]}', 'invalid "pairs"'],
  ['{"complete":true,"keys":1,"bytes":2}', 'totals'],
  ['{"pairs":[}', 'not valid JSON'],
])('the line %s is rejected although its checksum is correct', async (body, message) => {
  const headerBody = lines[0]!.toString().replace(/,"sha256".*\n/, '}');
  await expect(read(...sealed(headerBody, body))).rejects.toThrow(message);
});

test('a compressed dump and one with CR line endings are rejected with the cause', async () => {
  await expect(read(gzipSync(whole))).rejects.toThrow('gunzip');
  await expect(read(whole.toString().replaceAll('\n', '\r'))).rejects.toThrow('carriage return');
});

test('endless input without a line feed is rejected', async () => {
  const zeros = new Readable({ read: (size) => void zeros.push(Buffer.alloc(size)) });
  await expect(readDump(zeros, 'f').next()).rejects.toThrow('longer than 1.0 MiB');
});

test('a dump that was interrupted at any byte resumes after its last complete line', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tikv-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'f');
  for (let length = 0; length <= whole.length; length += 1) {
    const partial = whole.subarray(0, length);
    writeFileSync(file, partial);
    const point = await findResumePoint({ files: systemFiles, signal: new AbortController().signal }, file);
    const isComplete = length >= whole.length - 1;
    const offset = isComplete ? length : partial.lastIndexOf('\n') + 1;
    expect(point, `${length} bytes`).toMatchObject({ offset, position: { isComplete } });
  }
});

test('blocks are limited by keys and by bytes', async () => {
  const sizes = [...Array.from({ length: 1025 }, () => 1), 600_000, 600_000, 1];
  const pairs = sizes.map((size): TxnPair => ({ key: Buffer.of(1), value: Buffer.alloc(size) }));
  const lengths: number[] = [];
  for await (const { length } of inBlocks(Readable.from(pairs))) lengths.push(length);
  expect(lengths).toEqual([1024, 3, 1]);
});

test('the stored dump of format version 1 still opens', async () => {
  const stored = new URL('../../test/stored/written-by-format-1/', import.meta.url);
  const found = await read(readFileSync(new URL('shop.dump', stored)));
  const rows = found
    .flatMap((record) => (record.kind === 'block' ? record.pairs : []))
    .map(({ key, value }) => `${Buffer.from(key).toString('hex')}\t${Buffer.from(value).toString('hex')}\n`);
  expect(rows.join('')).toBe(readFileSync(new URL('contents.tsv', stored), 'utf8'));
  expect(found.map(({ kind }) => kind)).toEqual(['header', 'block', 'block', 'end']);
});

test('the stored dumps of format version 2 still open', async () => {
  const stored = new URL('../../test/stored/written-by-format-2/', import.meta.url);
  const pair = (key: string, value: string): object => ({ key: Buffer.from(key), value: Buffer.from(value) });
  expect(await read(readFileSync(new URL('txn.dump', stored)))).toMatchObject([
    { header: { data: 'txn' } },
    { pairs: [pair('set/ada', ''), pair('user/1', 'Ada')] },
    { kind: 'end' },
  ]);
  expect(await read(readFileSync(new URL('raw.dump', stored)))).toMatchObject([
    { header: { data: 'raw' } },
    { pairs: [pair('cache/1', ''), { ...pair('session/1', 'ada'), expiresAtSeconds: 4_951_905_444n }] },
    { kind: 'end' },
  ]);
});
