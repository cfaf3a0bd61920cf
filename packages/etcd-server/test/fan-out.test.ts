import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { etcdserverpb as rpc, watchMethods } from '@tikv-client/etcd-proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { command } from '../src/server/served-member.js';
import { SharedEvents } from '../src/server/shared-events.js';
import { engineFamilies } from '../src/store/store-space.js';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';

const put = (key: string, value: Uint8Array = Buffer.from(key)) =>
  command('put', rpc.PutRequest.fromPartial({ key: Buffer.from(key), value }));
const remove = (key: string) => command('deleteRange', rpc.DeleteRangeRequest.fromPartial({ key: Buffer.from(key) }));
const revisionsOf = (responses: readonly rpc.WatchResponse[]): number[][] =>
  responses.map(({ events }) => events.map(({ kv }) => Number(kv!.modRevision)));

async function start(engine?: OrderedEngine) {
  const served = await ServedStore.start({}, engine);
  onTestFinished(() => served.close());
  /** Opens a stream with one watcher, and returns its responses after the first. */
  const watch = async (request: Partial<rpc.WatchCreateRequest> = {}): Promise<rpc.WatchResponse[]> => {
    const responses: rpc.WatchResponse[] = [];
    const stream = served.open(watchMethods.Watch, undefined, (response) => {
      if (!response.created) responses.push(response);
    });
    const createRequest = { key: Buffer.from('k'), rangeEnd: Buffer.from('l'), ...request };
    stream.send({ requestUnion: { $case: 'createRequest', createRequest } });
    await served.clock.settle();
    return responses;
  };
  const apply = async (commands: Parameters<ServedStore['applyBatch']>[0]): Promise<void> => {
    await served.clock.runUntil(served.applyBatch(commands));
    await served.clock.advance(100);
  };
  return { served, watch, apply };
}

test('a burst for many watchers is delivered over several event-loop iterations, complete and in order', async () => {
  const { served, watch } = await start();
  const [watchers, puts] = [200, 128];
  const received: rpc.WatchResponse[][] = [];
  for (let count = 0; count < watchers; count += 1) received.push(await watch());
  const applied = served.applyBatch(Array.from({ length: puts }, (_, at) => put(`k${at}`, new Uint8Array(1000))));
  let [sent, peakPerTurn] = [0, 0];
  await served.clock.runUntil(() => {
    peakPerTurn = Math.max(peakPerTurn, served.stats.watches.sentEvents - sent);
    sent = served.stats.watches.sentEvents;
    return sent === watchers * puts;
  });
  await applied;
  await served.clock.advance(100);
  expect(peakPerTurn).toBeLessThan((watchers * puts) / 4);
  const revisions = Array.from({ length: puts }, (_, at) => at + 2);
  for (const responses of received) expect(revisionsOf(responses).flat()).toEqual(revisions);
  expect(served.stats.watches.unsyncedCount).toBe(0);
});

test.for([
  ['a memory engine', (): undefined => undefined],
  ['an asynchronous engine', () => new AsyncEngine(createMemoryEngine({ families: engineFamilies }))],
] as const)('watchers share encoded events and previous values on %s', async ([, engine]) => {
  const { served, watch, apply } = await start(engine());
  await apply([put('k1', Buffer.from('old 1')), put('k2', Buffer.from('old 2'))]);
  const ofKey = await watch({ key: Buffer.from('k2'), rangeEnd: new Uint8Array(0), prevKv: true });
  const [first, second] = [await watch({ prevKv: true }), await watch({ prevKv: true, watchId: -5n })];
  const deletes = await watch({ prevKv: true, filters: [rpc.WatchCreateRequest_FilterType.NOPUT] });
  const later = await watch({ startRevision: 5n });
  const reads = vi.spyOn(served.store, 'previousRecords');
  const encode = vi.spyOn(SharedEvents.prototype, 'encode');
  onTestFinished(() => encode.mockRestore());
  await apply([put('k1'), remove('k2')]);

  expect(reads.mock.calls.flatMap(([changes]) => changes.map(({ key }) => key))).toEqual(['k1', 'k2']);
  expect([encode.mock.calls.length, new Set(encode.mock.results.map(({ value }) => value)).size]).toEqual([5, 4]);
  const previousOf = (responses: readonly rpc.WatchResponse[]): string[] =>
    responses.flatMap(({ events }) => events.map(({ prevKv }) => Buffer.from(prevKv?.value ?? []).toString()));
  expect([first, second, ofKey, deletes, later].map(previousOf)).toEqual([
    ['old 1', 'old 2'],
    ['old 1', 'old 2'],
    ['old 2'],
    ['old 2'],
    [''],
  ]);
  expect(second).toMatchObject([{ watchId: -5n, events: [{ type: 0 }, { type: 1, kv: { modRevision: 5n } }] }]);
});

test('large previous values split the events of a batch into several responses, between revisions or as fragments', async () => {
  const { watch, apply } = await start();
  const keys = ['k1', 'k2', 'k3', 'k4', 'k5'];
  await apply(keys.map((key) => put(key, new Uint8Array(1_100_000))));
  const [whole, fragments] = [await watch({ prevKv: true }), await watch({ prevKv: true, fragment: true })];
  const twoKeys = rpc.DeleteRangeRequest.fromPartial({ key: Buffer.from('k2'), rangeEnd: Buffer.from('k4') });
  await apply([remove('k1'), command('deleteRange', twoKeys), remove('k4'), remove('k5')]);
  expect(revisionsOf(whole)).toEqual([[7], [8, 8], [9, 10]]);
  expect(revisionsOf(fragments)).toEqual([[7], [8], [8], [9], [10]]);
  expect(fragments.map(({ fragment }) => fragment)).toEqual([true, true, true, true, false]);
});
