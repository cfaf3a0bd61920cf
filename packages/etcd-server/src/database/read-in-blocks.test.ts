import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { EtcdDatabase } from './etcd-database.js';
import type { ReadAt } from './bbolt-file.js';
import { readInBlocks } from './read-in-blocks.js';

let database: Buffer;
beforeAll(async () => {
  const packed = new URL('../../test/snapshots/etcd-3.7.1.db.gz', import.meta.url);
  database = gunzipSync(await readFile(packed));
});

// Without the cache, a 2.6 GB backup took 650,000 reads, which added minutes to a restore.
test('the block cache needs few reads, and returns the same contents', async () => {
  let pieces = 0;
  const read: ReadAt = async (position, length) => {
    pieces += 1;
    return database.subarray(position, position + length);
  };
  const contentOf = async (by: ReadAt): Promise<Buffer> => {
    const chunks: Uint8Array[] = [];
    for await (const chunk of (await EtcdDatabase.open(by)).chunks()) chunks.push(chunk);
    return Buffer.concat(chunks);
  };
  const whole = await contentOf(read);
  expect(pieces).toBeGreaterThan(10);
  pieces = 0;
  expect((await contentOf(readInBlocks(read))).equals(whole)).toBe(true);
  expect(pieces).toBe(Math.ceil(database.length / (1024 * 1024)));
});

test('a read that spans two blocks, or is larger than one, is complete', async () => {
  const bytes = Buffer.from(Uint8Array.from({ length: 2_500_000 }, (_, place) => place % 251));
  const read = readInBlocks(async (position, length) => bytes.subarray(position, position + length));
  for (const [position, length] of [
    [0, 10],
    [1_048_570, 6],
    [1_048_570, 20],
    [5, 2_000_000],
    [2_499_990, 100],
    [3_000_000, 4],
  ] as const) {
    expect((await read(position, length)).equals(bytes.subarray(position, position + length))).toBe(true);
  }
});
