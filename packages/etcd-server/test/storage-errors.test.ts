import { DamagedDataError } from '@tikv-client/engine';
import type { EngineSnapshot, WriteBatch } from '@tikv-client/engine';
import { etcdserverpb as rpc, kvMethods, maintenanceMethods, watchMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import type { Status, StatusError } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';
import { newEngine, StoreDriver } from './store-driver.js';

/** An engine that counts as a disk engine, and fails on request. */
class FailingEngine extends AsyncEngine {
  readError: Error | undefined;
  deleteError: Error | undefined;

  override get isPersistent(): boolean {
    return true;
  }

  override async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    if (this.readError !== undefined) throw this.readError;
    return super.getMany(keys, family);
  }

  override snapshot(): EngineSnapshot {
    const snapshot = super.snapshot();
    const { readError } = this;
    if (readError !== undefined) snapshot.iterate = () => Promise.reject(readError);
    return snapshot;
  }

  override async reclaim(): Promise<void> {
    if (this.readError !== undefined) throw this.readError;
  }

  override async write(batch: WriteBatch): Promise<void> {
    if (this.deleteError !== undefined && batch.operations.some(({ kind }) => kind === 'delete'))
      throw this.deleteError;
    await super.write(batch);
  }
}

const key = Buffer.from('k');

/** Serves revisions 2 to 5 of one key, none of which is in a cache. */
async function start() {
  const data = newEngine();
  const driver = await StoreDriver.open(data);
  for (let put = 0; put < 4; put += 1) await driver.apply('put', rpc.PutRequest.fromPartial({ key }));
  const engine = new FailingEngine(data);
  const served = await ServedStore.start({}, engine);
  onTestFinished(() => served.close());
  const failures: string[] = [];
  void served.store.storageFailed.then(({ message }) => failures.push(message));
  return { data, engine, served, failures };
}

const statusOf = (call: Promise<unknown>): Promise<Status | undefined> =>
  call.then(
    () => undefined,
    (error: StatusError) => error.status,
  );
const compact = (served: ServedStore, revision = 4n) =>
  statusOf(served.call(kvMethods.Compact, { revision, physical: true }));

const reads = Object.entries<(served: ServedStore) => Promise<Status | undefined>>({
  range: (served) => statusOf(served.call(kvMethods.Range, { key })),
  hash: (served) => statusOf(served.call(maintenanceMethods.HashKV, {})),
  defragmentation: (served) => statusOf(served.call(maintenanceMethods.Defragment, {})),
  backup: (served) => {
    const backup = served.open(maintenanceMethods.Snapshot);
    backup.send({});
    return backup.end();
  },
  watch: (served) => {
    const watch = served.open(watchMethods.Watch);
    watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key, startRevision: 2n } } });
    return watch.end();
  },
});

test.each([...reads, ['compaction', compact] as const])('a %s that meets damage ends the store', async (_, run) => {
  const { engine, served, failures } = await start();
  engine.readError = new DamagedDataError('bad block');
  expect(await run(served)).toMatchObject({
    code: StatusCode.UNAVAILABLE,
    message: expect.stringContaining('bad block'),
  });
  expect(failures).toEqual([expect.stringContaining('bad block. Replace this member')]);
});

test.each(reads)('any other error of a %s fails only the call', async (_, run) => {
  const { engine, served, failures } = await start();
  engine.readError = new Error('too many open files');
  expect((await run(served))?.message).toContain('too many open files');
  engine.readError = undefined;
  expect((await served.call(kvMethods.Range, { key })).kvs).toHaveLength(1);
  expect(failures).toEqual([]);
});

test('a compaction completes despite such an error, and the next hash agrees with other members', async () => {
  const [{ data, engine, served, failures }, other] = [await start(), await start()];
  engine.readError = new Error('too many open files');
  expect(await compact(served)).toBeUndefined();
  expect(data.countKeys({}, 'key')).toBe(2);
  engine.readError = undefined;
  await compact(other.served);
  for (const member of [served, other.served]) await compact(member, 5n);
  expect(await served.store.hashKeys(5n)).toEqual(await other.served.store.hashKeys(5n));
  expect(failures).toEqual([]);
});

test('a compaction whose deletions cannot be written fails, and ends the store', async () => {
  const { engine, served, failures } = await start();
  engine.deleteError = new Error('no space left');
  expect((await compact(served))?.message).toContain('no space left');
  expect(failures).toEqual(['no space left']);
});
