import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import fc from 'fast-check';
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { StoreDriver } from '../../test/store-driver.js';
import { pageKinds } from './bbolt-format.js';
import { BboltWriter } from './bbolt-writer.js';
import { EtcdSnapshot } from './etcd-snapshot.js';
import { bumpRevision } from '../store/bump-revision.js';
import type { EtcdStore } from '../store/etcd-store.js';
import { decodeRevisionKey } from '../store/mvcc/revision.js';
import { readSnapshot } from '../store/store-snapshot.js';
import type { StoredPair } from '../store/store-snapshot.js';
import { BboltFile } from './bbolt-file.js';
import type { ReadAt } from './bbolt-file.js';
import { EtcdDatabase } from './etcd-database.js';

const reading =
  (bytes: Buffer): ReadAt =>
  (position, length) =>
    Promise.resolve(bytes.subarray(position, position + length));

/** Hashes a pair, because comparing megabytes directly is slow. */
function digestOf({ key, value }: Pick<StoredPair, 'key' | 'value'>): string {
  return createHash('sha256').update(String(key.length)).update(key).update(value).digest('hex');
}

test('a database with several branch levels round-trips', async () => {
  const sizes = fc.array(fc.nat(20_000), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(8, 9_000), sizes, async (keyBytes, valueBytes) => {
      const pairs = valueBytes.map((bytes, place) => {
        const key = Buffer.alloc(keyBytes);
        key.writeUInt32BE(place);
        return { key, value: Buffer.alloc(bytes, place) };
      });
      const writer = new BboltWriter();
      const pages = pairs.flatMap(({ key, value }) => writer.add('b', key, value) ?? []);
      const { rest, end } = writer.end(['a', 'b', 'c']);
      for (const page of [...pages, ...rest].map((bytes) => Buffer.from(bytes))) {
        // bbolt panics when it removes pairs below a branch with a single child.
        if (page.readUInt16LE(8) === pageKinds.branch) expect(page.readUInt16LE(10)).toBeGreaterThan(1);
      }
      const database = Buffer.concat([BboltWriter.begin(end), ...pages, ...rest]);
      expect(database).toHaveLength(end.pages * 4_096);
      const file = await BboltFile.open(reading(database));
      const found: string[] = [];
      for await (const some of file.pairs('b')) found.push(...some.map(digestOf));
      expect(found).toEqual(pairs.map(digestOf));
      for await (const some of file.pairs('c')) expect(some).toEqual([]);
    }),
    { numRuns: 30 },
  );
});

async function pairsOf(store: EtcdStore): Promise<readonly string[]> {
  const pairs: StoredPair[] = [];
  for await (const some of readSnapshot((await store.takeSnapshot()).chunks())) pairs.push(...some);
  // Skip the applied index, which differs between stores.
  return pairs.map(({ family, key, value }) => {
    return `${family} ${digestOf({ key, value: family === 'meta' ? value.subarray(8) : value })}`;
  });
}

async function backupOf(store: EtcdStore): Promise<ReadAt> {
  const backup = new EtcdSnapshot(await store.takeSnapshot(), 5n);
  const size = await backup.size();
  const chunks: Uint8Array[] = [];
  for await (const chunk of backup.chunks()) chunks.push(chunk);
  const bytes = Buffer.concat(chunks);
  expect(bytes).toHaveLength(size);
  return reading(bytes);
}

/** Returns a new store that is restored from a backup of this one. */
async function backUp(store: EtcdStore): Promise<EtcdStore> {
  const { store: other } = await StoreDriver.open();
  await other.restore(1n, (await EtcdDatabase.open(await backupOf(store))).chunks());
  return other;
}

test('a backup has keys with their history, leases, alarms, users and roles', async () => {
  const driver = await StoreDriver.open();
  const empty = (await backUp(driver.store)).state;
  expect([empty.keys.revision, empty.auth.enabled]).toEqual([1, false]);
  const put = (key: string, value: Uint8Array, lease = 0n) =>
    driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from(key), value, lease }));
  for (const ID of [7n, 1n << 40n]) await driver.apply('leaseGrant', { ID, TTL: 600n });
  for (let count = 0; count < 300; count += 1) await put(`k${count % 200}`, Buffer.alloc(count * 10, 1));
  await put('leased', Buffer.alloc(100_000, 2), 7n);
  await driver.apply('deleteRange', rpc.DeleteRangeRequest.fromPartial({ key: Buffer.from('k1') }));
  await driver.apply('compact', { revision: 50n, physical: false });
  await driver.store.compacted();
  await driver.apply('alarm', rpc.AlarmRequest.fromPartial({ action: 1, alarm: 1, memberID: 5n }));
  await driver.apply('roleAdd', { name: 'reader' });
  const before = await pairsOf(driver.store);
  const families = new Set(before.map((pair) => pair.split(' ', 1)[0]));
  expect(families).toEqual(new Set(['key', 'lease', 'auth', 'alarm', 'meta']));
  expect(await pairsOf(await backUp(driver.store))).toEqual(before);
});

test('a member that received a downgrade target in a snapshot can be backed up', async () => {
  const driver = await StoreDriver.open();
  await driver.apply('downgrade', { action: 1, version: '3.6.0' });
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from('k') }));
  const { store } = await StoreDriver.open();
  await store.restore(3n, (await driver.store.takeSnapshot()).chunks());
  expect(store.state.downgrade.version).toBe('3.6.0');
  expect((await backUp(store)).state.keys.revision).toBe(2);
});

test('a backup marks a compaction as scheduled, for etcd to finish', async () => {
  const driver = await StoreDriver.open();
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from('k') }));
  await driver.apply('deleteRange', rpc.DeleteRangeRequest.fromPartial({ key: Buffer.from('k') }));
  await driver.apply('compact', { revision: 3n, physical: false });
  const meta = new Map<string, string>();
  for await (const pairs of (await BboltFile.open(await backupOf(driver.store))).pairs('meta')) {
    for (const { key, value } of pairs) meta.set(key.toString(), value.toString('hex'));
  }
  expect(meta.get('scheduledCompactRev')).toBe('00000000000000035f0000000000000000');
  expect(meta.has('finishedCompactRev')).toBe(false);
});

test('a backup records its term, and a storage version on which etcd 3.6 starts', async () => {
  const database = await EtcdDatabase.open(await backupOf((await StoreDriver.open()).store));
  expect([database.term, (await database.status()).version]).toEqual([5n, '3.6.0']);
});

test('a backup shows a revision that was bumped', async () => {
  const driver = await StoreDriver.open();
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from('k') }));
  const { store } = await StoreDriver.open();
  await store.restore(1n, bumpRevision((await driver.store.takeSnapshot()).chunks(), 1_000));
  const revisions: number[] = [];
  for await (const pairs of (await BboltFile.open(await backupOf(store))).pairs('key')) {
    revisions.push(...pairs.map(({ key }) => decodeRevisionKey(key).main));
  }
  expect(revisions).toEqual([2, 1_002]);
  expect((await backUp(store)).state.keys.revision).toBe(1_002);
});
