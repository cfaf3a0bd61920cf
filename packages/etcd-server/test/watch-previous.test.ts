import { createMemoryEngine } from '@tikv-client/engine';
import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';

/** An engine that blocks record reads while `holds` is set, until `release` is called. */
class HeldReads extends AsyncEngine {
  holds = false;
  isBlocking = false;
  release!: () => void;
  readonly #released = new Promise<void>((resolve) => (this.release = resolve));

  override async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    if (this.holds) {
      this.isBlocking = true;
      await this.#released;
    }
    return super.getMany(keys, family);
  }
}

test('a watch is cancelled if a previous value is compacted while it is being read', async () => {
  const engine = new HeldReads(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  const key = Buffer.from('k');
  for (const value of ['1', '2', '3']) await served.call(kvMethods.Put, { key, value: Buffer.from(value) });
  engine.holds = true;
  const watch = served.open(watchMethods.Watch);
  const createRequest = { key, startRevision: 4n, prevKv: true };
  watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
  await served.clock.runUntil(() => engine.isBlocking);
  await served.call(kvMethods.Compact, { revision: 4n, physical: true });
  engine.release();
  expect((await watch.next()).created).toBe(true);
  expect(await watch.next()).toMatchObject({ canceled: true, compactRevision: 4n, events: [] });
  await served.close();
});

test('a cancelled watch delivers none of the later events that were queued, and its stream continues', async () => {
  const engine = new HeldReads(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  const key = Buffer.from('k');
  for (const value of ['1', '2']) await served.call(kvMethods.Put, { key, value: Buffer.from(value) });
  engine.holds = true;
  const watch = served.open(watchMethods.Watch);
  for (const createRequest of [{ key: Buffer.from('other') }, { key, startRevision: 3n, prevKv: true }]) {
    watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
  }
  await served.clock.runUntil(() => engine.isBlocking);
  await served.call(kvMethods.Compact, { revision: 3n, physical: true });
  watch.send({ requestUnion: { $case: 'progressRequest', progressRequest: {} } });
  await served.call(kvMethods.Put, { key });
  engine.release();
  expect([await watch.next(), await watch.next(), await watch.next(), await watch.next()]).toMatchObject([
    { watchId: 0n, created: true },
    { watchId: 1n, created: true },
    { watchId: 1n, canceled: true, compactRevision: 3n, events: [] },
    { watchId: -1n, header: { revision: 4n } },
  ]);
  await served.close();
});

test('as in etcd, a watch from the compact revision lacks only the previous values of that revision', async () => {
  const served = await ServedStore.start();
  const key = Buffer.from('k');
  for (const value of ['1', '2', '3']) await served.call(kvMethods.Put, { key, value: Buffer.from(value) });
  await served.call(kvMethods.Compact, { revision: 3n, physical: true });
  const watch = served.open(watchMethods.Watch);
  watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key, startRevision: 3n, prevKv: true } } });
  await watch.next();
  expect((await watch.next()).events.map(({ prevKv }) => prevKv?.modRevision)).toEqual([undefined, 3n]);
  await served.close();
});

test.each([
  { updates: true, prevKv: true, isCancelled: true },
  { updates: true, prevKv: false, isCancelled: false },
  { updates: false, prevKv: true, isCancelled: false },
])('a compaction cancels a slow watch only if it needs previous values: %o', async (row) => {
  const { updates, prevKv, isCancelled } = row;
  const served = await ServedStore.start();
  const count = 100;
  const responses: rpc.WatchResponse[] = [];
  let resume!: () => void;
  const paused = new Promise<void>((resolve) => (resume = resolve));
  const watch = served.open(watchMethods.Watch, undefined, (response) => {
    responses.push(response);
    return paused;
  });
  const createRequest = { key: Buffer.from('k'), rangeEnd: Buffer.from('l'), prevKv };
  watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
  await served.clock.runUntil(() => responses.length > 0);
  for (let at = 0; at < count; at += 1) {
    await served.call(kvMethods.Put, { key: Buffer.from(updates ? 'k' : `k${at}`), value: new Uint8Array(100_000) });
  }
  await served.call(kvMethods.Compact, { revision: BigInt(count + 1), physical: true });
  resume();
  const events = () => responses.flatMap((response) => response.events);
  await served.clock.runUntil(() => responses.at(-1)!.canceled || events().length === count);
  expect(responses.at(-1)!.compactRevision).toBe(isCancelled ? BigInt(count + 1) : 0n);
  expect(events().map(({ kv }) => Number(kv!.modRevision))).toEqual(events().map((_, at) => at + 2));
  if (prevKv) expect(events().filter((event) => event.kv!.version > 1n && event.prevKv === undefined)).toHaveLength(0);
  await served.close();
});
