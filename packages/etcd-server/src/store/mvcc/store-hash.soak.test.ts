import { Readable } from 'node:stream';
import { WriteBatch } from '@tikv-client/engine';
import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { anonymous, newEngine, StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';
import type { EtcdStore } from '../etcd-store.js';
import { crc32c } from './crc32c.js';
import { decodeRevisionKey, revisionKey } from './revision.js';
import type { StoreHash } from './store-hash.js';

const key = Buffer.from('a');
const put: Command = { kind: 'put', request: rpc.PutRequest.fromPartial({ key }), caller: anonymous };
const remove: Command = {
  kind: 'deleteRange',
  request: rpc.DeleteRangeRequest.fromPartial({ key }),
  caller: anonymous,
};
const compact = (revision: bigint): Command => ({
  kind: 'compact',
  request: { revision, physical: false },
  caller: anonymous,
});

test('members that compact at a revision without keys have equal hashes, even if one applies several compactions in a batch', async () => {
  const commands = [put, compact(2n), remove, compact(3n), put, compact(4n)];
  const steady = await StoreDriver.open();
  for (const command of commands) {
    await steady.applyAll([command]);
    await steady.store.compacted();
  }
  const late = await StoreDriver.open();
  await late.applyAll(commands);
  expect(await late.store.hashKeys(3n)).toEqual(await steady.store.hashKeys(3n));
});

test('a hash reflects the last completed compaction, not a pending one', async () => {
  const history = [put, put, remove, compact(2n)];
  const busy = await StoreDriver.open();
  await busy.applyAll(history);
  const hash = busy.store.hashKeys(0n);
  await busy.applyAll([compact(4n)]);
  const idle = await StoreDriver.open();
  await idle.applyAll(history);
  expect(await hash).toEqual(await idle.store.hashKeys(0n));
});

test.each([false, true])("a compaction's hash follows etcd's rule (rereadOnCompaction: %s)", async (rereads) => {
  const name = fc.constantFrom('a', 'b', 'c');
  const step = fc.oneof(
    { weight: 4, arbitrary: fc.record({ puts: fc.uniqueArray(name), bytes: fc.constantFrom(0, 1, 300, 5_000) }) },
    { weight: 3, arbitrary: fc.record({ deleteFrom: name }) },
    { weight: 4, arbitrary: fc.record({ compactBehind: fc.nat(2) }) },
    { weight: 1, arbitrary: fc.constant('restore' as const) },
  );
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 10, maxLength: 40 }), async (steps) => {
      const driver = await StoreDriver.open(newEngine(), systemClock, rereads);
      const { store } = driver;
      for (const one of steps) {
        if (one === 'restore') await store.restore(store.appliedIndex, store.snapshot().chunks);
        else if ('puts' in one) await driver.applyAll([putAll(one.puts, one.bytes)]);
        else if ('deleteFrom' in one) await driver.applyAll([deleteRange(one.deleteFrom, 'z')]);
        else {
          const revision = store.state.keys.revision - one.compactBehind;
          if (revision > Math.max(0, store.state.keys.compactRevision)) await expectEtcdHash(driver, revision);
        }
      }
    }),
    { seed: 20261228, numRuns: 150 },
  );
});

test('a compaction reads only the records written since the previous one', async () => {
  const { driver, recordsRead } = await counted(false);
  const names = Array.from({ length: 3_000 }, (_, place) => `k${String(place).padStart(4, '0')}`);
  await driver.applyAll([putAll(names)]);
  await expectEtcdHash(driver, 2);
  await driver.applyAll([putAll(['k0007', 'k2999']), deleteRange('k1020', 'k1030')]);
  expect(await recordsRead(() => expectEtcdHash(driver, 4))).toBe(12);
  await driver.applyAll([deleteRange('k0100', 'k2000'), putAll(['k2500'])]);
  await expectEtcdHash(driver, 6);
  await driver.applyAll([put]);
  expect(await recordsRead(() => expectEtcdHash(driver, 7))).toBe(1);
});

test('with rereadOnCompaction, the hash reveals an old record that has changed in the engine', async () => {
  const { driver, engine, recordsRead } = await counted(true);
  await driver.applyAll([put, putAll(['b']), compact(3n), putAll(['c'])]);
  await driver.store.compacted();
  const intact = await etcdHash(driver.store, 4);
  const record = mvccpb.KeyValue.fromPartial({ key, value: Buffer.from('damaged') });
  engine.write(new WriteBatch().put(revisionKey(2, 0, false), mvccpb.KeyValue.encode(record).finish(), 'key'));
  expect(await recordsRead(() => expectEtcdHash(driver, 4))).toBe(3);
  expect(await driver.store.hashKeys(4n)).not.toEqual(intact);
});

test('a compaction that fails does not distort the hash of the next one', async () => {
  const { driver, engine } = await counted(false);
  await driver.applyAll([put, putAll(['b']), putAll(['c'])]);
  const snapshot = engine.snapshot();
  const iterate = snapshot.iterate.bind(snapshot);
  snapshot.iterate = (options, visit) => {
    iterate(options, visit);
    throw new Error('the disk has failed');
  };
  vi.spyOn(engine, 'snapshot').mockReturnValueOnce(snapshot);
  await driver.applyAll([compact(3n)]);
  await expectEtcdHash(driver, 4);
});

test('an interrupted compaction remembers no hash, and does not distort the next one', async () => {
  const driver = await StoreDriver.open();
  const { store } = driver;
  const all = putAll(Array.from({ length: 5_000 }, (_, place) => `k${place}`));
  await driver.applyAll([all, compact(2n), all, put]);
  await store.compacted();
  await driver.applyAll([compact(3n)]);
  await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  await expect(store.restore(9n, Readable.from([Buffer.from('not a snapshot')]))).rejects.toThrow('snapshot');
  expect(await store.hashKeys(3n)).toMatchObject({ compactRevision: 3 });
  await expectEtcdHash(driver, 4);
});

test('a member that has installed a snapshot forgets the checksums of records that were compacted meanwhile', async () => {
  const [ahead, behind] = [await StoreDriver.open(), await StoreDriver.open()];
  for (const driver of [ahead, behind]) await driver.applyAll([put, compact(2n)]).then(() => driver.store.compacted());
  await ahead.applyAll([put, compact(3n), putAll(['b'])]);
  await ahead.store.compacted();
  await behind.store.restore(5n, ahead.store.snapshot().chunks);
  await expectEtcdHash(behind, 4);
});

test('the remembered checksums count as memory until their records are removed', async () => {
  const [driver, rereading] = [(await counted(false)).driver, (await counted(true)).driver];
  const extraBytes = async (commands: readonly Command[]): Promise<number> => {
    for (const one of [driver, rereading]) await one.applyAll(commands).then(() => one.store.compacted());
    return driver.store.memory.externalBytes - rereading.store.memory.externalBytes;
  };
  expect(await extraBytes([putAll(['a', 'b', 'c']), compact(2n)])).toBe(3 * 21);
  expect(await extraBytes([deleteRange('a', 'c'), putAll(['c']), compact(4n)])).toBe(21);
});

function putAll(names: readonly string[], bytes = 1): Command {
  const success = names.map((name) => {
    const requestPut = { key: Buffer.from(name), value: Buffer.alloc(bytes, name) };
    return { request: { $case: 'requestPut', requestPut } } as const;
  });
  return { kind: 'txn', request: rpc.TxnRequest.fromPartial({ success }), caller: anonymous };
}

function deleteRange(start: string, end: string): Command {
  const request = { key: Buffer.from(start), rangeEnd: Buffer.from(end), prevKv: false };
  return { kind: 'deleteRange', request, caller: anonymous };
}

/** Opens a store, with a function that counts the records that its compactions read during an action. */
async function counted(rereads: boolean) {
  const engine = newEngine();
  const driver = await StoreDriver.open(engine, systemClock, rereads);
  const takeSnapshot = engine.snapshot.bind(engine);
  let count = 0;
  engine.snapshot = () => {
    const snapshot = takeSnapshot();
    const iterate = snapshot.iterate.bind(snapshot);
    snapshot.iterate = (options, visit) =>
      iterate(options, (name, value) => {
        // `etcdHash` reads without bounds.
        if (options.end !== undefined) count += 1;
        return visit(name, value);
      });
    return snapshot;
  };
  const recordsRead = async (act: () => Promise<void>): Promise<number> => {
    count = 0;
    await act();
    return count;
  };
  return { driver, engine, recordsRead };
}

async function expectEtcdHash(driver: StoreDriver, revision: number): Promise<void> {
  const expected = await etcdHash(driver.store, revision);
  await driver.applyAll([compact(BigInt(revision))]);
  expect(await driver.store.hashKeys(BigInt(revision))).toEqual(expected);
}

/** Computes the hash that etcd would remember for a compaction at `revision`, in one pass over the stored bytes. */
async function etcdHash(store: EtcdStore, revision: number): Promise<StoreHash> {
  await store.compacted();
  const { compactRevision } = store.state.keys;
  const records: { name: string; main: number; tombstone: boolean; bytes: Buffer }[] = [];
  const snapshot = store.records();
  await snapshot.iterate({ family: 'key' }, (position, record) => {
    const { main, tombstone } = decodeRevisionKey(position);
    const name = Buffer.from(mvccpb.KeyValue.decode(record).key).toString();
    if (main <= revision) records.push({ name, main, tombstone, bytes: Buffer.concat([position, record]) });
  });
  snapshot.close();
  const newest = new Map(records.map((record) => [record.name, record]));
  const kept = new Set([...newest.values()].filter(({ main, tombstone }) => !tombstone || main === revision));
  const hashed = records
    .filter((record) => record.main > compactRevision || kept.size === 0 || kept.has(record))
    .filter(({ main, tombstone }) => !(tombstone && main === compactRevision));
  const hash = crc32c(Buffer.concat([Buffer.from('key'), ...hashed.map(({ bytes }) => bytes)]));
  return { hash, revision, compactRevision };
}
