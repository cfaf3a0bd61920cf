import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { BboltError, BboltFile } from './bbolt-file.js';
import type { ReadAt } from './bbolt-file.js';

let database: Buffer;
beforeAll(async () => {
  const packed = new URL('../../test/snapshots/etcd-3.7.1.db.gz', import.meta.url);
  database = gunzipSync(await readFile(packed));
});

const reading =
  (bytes: Buffer): ReadAt =>
  (position, length) =>
    Promise.resolve(bytes.subarray(position, position + length));

async function keysOf(bytes: Buffer, bucket: string): Promise<Buffer[]> {
  const file = await BboltFile.open(reading(bytes));
  const keys: Buffer[] = [];
  for await (const pairs of file.pairs(bucket)) keys.push(...pairs.map(({ key }) => key));
  return keys;
}

test('large and small buckets return their keys in order, and a missing bucket returns none', async () => {
  const keys = await keysOf(database, 'key');
  expect(keys.length).toBeGreaterThan(200);
  expect(keys).toEqual(keys.toSorted((one, other) => Buffer.compare(one, other)));
  expect((await keysOf(database, 'authUsers')).map(String)).toEqual(['ann', 'root']);
  expect(await keysOf(database, 'other')).toEqual([]);
});

test('a torn meta page falls back to the other one', async () => {
  const pageBytes = 4_096;
  for (const page of [0, 1]) {
    const torn = Buffer.from(database);
    torn.fill(0, page * pageBytes + 20, (page + 1) * pageBytes);
    expect((await keysOf(torn, 'key')).length).toBeGreaterThan(200);
  }
  const gone = Buffer.from(database).fill(0, 0, 2 * pageBytes);
  await expect(keysOf(gone, 'key')).rejects.toThrow(new BboltError('both meta pages of the database are corrupt'));
});

test('a truncated or corrupt file yields keys or a BboltError', async () => {
  const places = fc.array(fc.tuple(fc.nat(database.length - 1), fc.nat(255)), { maxLength: 20 });
  await fc.assert(
    fc.asyncProperty(places, fc.integer({ min: 0, max: database.length }), async (changes, length) => {
      const damaged = Buffer.from(database);
      // Corrupt the page headers, where it matters most.
      for (const [place, byte] of changes) damaged[place - (place % 4_096) + (place % 64)] = byte;
      for (const bucket of ['key', 'auth']) {
        await keysOf(damaged.subarray(0, length), bucket).catch((error: unknown) => {
          expect(error).toBeInstanceOf(BboltError);
        });
      }
    }),
  );
});
