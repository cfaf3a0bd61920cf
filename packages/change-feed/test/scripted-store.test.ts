import assert from 'node:assert/strict';
import { createKeyspaceCodec, encodeBytes } from '@tikv-client/codec';
import { cdcMethods, cdcpb, metapb } from '@tikv-client/kvproto';
import type { DeepPartial } from '@tikv-client/kvproto';
import { createRegionCache } from '@tikv-client/region-cache';
import type { RegionInfo, RegionLoader } from '@tikv-client/region-cache';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import type { MinimalChannel, StreamHandlers } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { createFeedSource } from '../src/index.js';
import type { ChangeFeed, FeedScan, FeedSource } from '../src/index.js';
import { commit, committed, initialized } from './rows.js';

/** One region on one store, whose events the test writes. */
class ScriptedStore {
  readonly clock = new SimulatedClock();
  readonly requests: cdcpb.ChangeDataRequest[] = [];
  readonly retries: string[] = [];
  connections = 0;
  safePoint = 0n;
  #handlers: StreamHandlers | undefined;

  /** Runs `script` with a feed of the keys from `a` to `c` after timestamp 10, whose region is initialized. */
  static async run(
    script: (store: ScriptedStore, feed: ChangeFeed, source: FeedSource) => Promise<void>,
  ): Promise<void> {
    const store = new ScriptedStore();
    const world = { clock: store.clock, random: new SeededRandom(1), logger: silentLogger };
    const cache = createRegionCache({}, { loader: loader(), ...world });
    const source = createFeedSource({
      ...world,
      cache,
      clusterId: 7n,
      codec: createKeyspaceCodec({ apiVersion: 'v1', mode: 'txn' }),
      connect: () => store.#connect(),
      getTimestamp: async () => 10n,
      gc: { safePoint: async () => store.safePoint, protect: async () => {}, unprotect: async () => {} },
      observer: { onRetry: (reason) => store.retries.push(reason), onBatch: () => {}, onPause: () => {} },
      timeoutMs: 1000,
    });
    const main = async (): Promise<void> => {
      const starting = source.watch({ start: Buffer.from('a'), end: Buffer.from('c') });
      await store.registered(1);
      store.rows(initialized);
      await script(store, await starting, source);
    };
    await store.clock.runUntil(
      main().finally(() => cache.close()),
      { limitMs: 600_000 },
    );
  }

  async registered(count: number): Promise<void> {
    while (this.requests.length < count) await this.clock.sleep(100);
  }

  send(bytes: Uint8Array): void {
    assert.equal(this.#handlers?.onMessage(bytes), undefined, 'a promise would apply backpressure');
  }

  event(event: DeepPartial<cdcpb.Event>['event'], requestId = this.requests.at(-1)?.requestId ?? 0n): void {
    this.#message({ events: [{ regionId: 1n, requestId, event }] });
  }

  rows(...entries: cdcpb.Event_Row[]): void {
    this.event({ $case: 'entries', entries: { entries } });
  }

  resolve(ts: bigint): void {
    this.#message({ resolvedTs: { regions: [1n, 99n], ts } });
  }

  #message(message: DeepPartial<cdcpb.ChangeDataEvent>): void {
    this.send(cdcMethods.EventFeed.response.encode(cdcpb.ChangeDataEvent.fromPartial(message)));
  }

  #connect(): MinimalChannel {
    this.connections += 1;
    return {
      address: 'store:1',
      state: 'ready',
      unary: () => expect.unreachable(),
      close: () => {},
      stream: (_path, _options, handlers) => {
        this.#handlers = handlers;
        const send = (bytes: Uint8Array): boolean => this.requests.push(cdcpb.ChangeDataRequest.decode(bytes)) > 0;
        return { send, end: () => expect.unreachable(), cancel: () => {} };
      },
    };
  }
}

function loader(): RegionLoader {
  const leader = metapb.Peer.fromPartial({ id: 2n, storeId: 3n });
  const meta = metapb.Region.fromPartial({ id: 1n, regionEpoch: { version: 4n, confVer: 5n }, peers: [leader] });
  const region: RegionInfo = { meta, leader, downPeers: [], pendingPeers: [], buckets: undefined };
  const store = metapb.Store.fromPartial({ id: 3n, address: 'store:1' });
  const [one, all] = [async () => region, async () => [region]];
  const regions = { getRegion: one, getPrevRegion: one, getRegionById: one, scanRegions: all, batchScanRegions: all };
  return { ...regions, getStore: async () => store, getAllStores: async () => [store] };
}

async function nextKeys(feed: ChangeFeed): Promise<string[]> {
  for await (const { changes } of feed) return changes.map(({ key }) => Buffer.from(key).toString());
  return [];
}

test('a registration has the form that every supported store accepts', () =>
  ScriptedStore.run(async ({ requests }) => {
    const [startKey, endKey] = ['a', 'c'].map((key) => Buffer.from(encodeBytes(Buffer.from(key))));
    expect(
      requests.map((sent) => ({ ...sent, startKey: Buffer.from(sent.startKey), endKey: Buffer.from(sent.endKey) })),
    ).toEqual([
      {
        ...cdcpb.ChangeDataRequest.fromPartial({ regionId: 1n, requestId: 1n, checkpointTs: 10n }),
        header: { clusterId: 7n, ticdcVersion: '6.5.0' },
        regionEpoch: { version: 4n, confVer: 5n },
        startKey,
        endKey,
      },
    ]);
  }));

test.each<[string, number, (store: ScriptedStore) => void]>([
  ['unmatchedCommit', 0, (store) => store.rows(commit('b', 21, 22, ''))],
  ['duplicateRequest', 0, (store) => store.event({ $case: 'error', error: { duplicateRequest: {} } })],
  ['streamEnded', 0, (store) => store.send(Uint8Array.of(0x0a, 0x7f))],
  ['congested', 500, (store) => store.event({ $case: 'error', error: { congested: {} } })],
  ['silence', 20_000, () => {}],
])('after %s, the feed registers again from its resolved timestamp', (reason, minWaitMs, misbehave) =>
  ScriptedStore.run(async (store, feed) => {
    store.resolve(20n);
    store.rows(committed('a', 21, 22, 'v'));
    const start = store.clock.monotonic();
    misbehave(store);
    await store.registered(2);
    expect(store.clock.monotonic() - start).toBeGreaterThanOrEqual(minWaitMs);
    expect([store.retries, store.connections, store.requests[1]?.checkpointTs]).toEqual([[reason], 2, 20n]);
    store.event({ $case: 'entries', entries: { entries: [committed('a-stale', 21, 22, 'v')] } }, 1n);
    store.rows(committed('a', 21, 22, 'v'), committed('b', 21, 22, 'v'), initialized);
    store.resolve(30n);
    expect(await nextKeys(feed)).toEqual(['a', 'b']);
  }),
);

test('a scan that never ends is requested again', () =>
  ScriptedStore.run(async (store) => {
    store.event({ $case: 'error', error: { regionNotFound: {} } });
    await store.registered(3);
    expect([store.retries, store.clock.monotonic() >= 300_000]).toEqual([['regionNotFound', 'silence'], true]);
  }));

test.each([
  [20n, undefined],
  [21n, 'TXN_ABORTED_BY_GC'],
])(
  'a scan from timestamp 20 fails only if the safe point passes it meanwhile (safe point: %d, error code: %s)',
  (safePoint, code) =>
    ScriptedStore.run(async (store, feed) => {
      store.resolve(20n);
      store.event({ $case: 'error', error: { notLeader: {} } });
      await store.registered(2);
      store.safePoint = safePoint;
      store.rows(committed('a', 21, 22, 'v'), initialized);
      store.resolve(30n);
      expect(await nextKeys(feed).catch((error: unknown) => error)).toMatchObject(
        code === undefined ? ['a'] : { code },
      );
    }),
);

test.each<[string, (store: ScriptedStore) => void]>([
  ['SERVER', (store) => store.rows(committed('a', 11, 20, 'v'))],
  ['CLUSTER_MISMATCH', (store) => store.event({ $case: 'error', error: { clusterIdMismatch: {} } })],
])('a store can end the feed with %s', (code, misbehave) =>
  ScriptedStore.run(async (store, feed) => {
    store.resolve(20n);
    misbehave(store);
    await expect(nextKeys(feed)).rejects.toMatchObject({ code });
  }),
);

test('after a late change, a consumer invalidates its position at once, and then copies again', () =>
  ScriptedStore.run(async (store, feed, source) => {
    await feed.close();
    const calls: string[] = [];
    const done = new Error('cleared');
    const scan: FeedScan = () => expect.unreachable();
    const outcome = source
      .follow(
        { start: Buffer.from('a'), end: Buffer.from('c'), scan },
        {
          after: feed.position,
          clear: (reason) => calls.push(reason) > 0 && Promise.reject(done),
          apply: () => calls.push('apply'),
          save: (position) => calls.push(position.includes('copying') ? 'invalid' : 'valid'),
        },
      )
      .catch((error: unknown) => error);
    await store.registered(2);
    store.rows(initialized);
    store.resolve(20n);
    await store.clock.sleep(100);
    store.rows(committed('a', 11, 20, 'v'));
    await store.registered(3);
    expect(calls).toEqual(['valid', 'invalid']);
    store.rows(initialized);
    expect([await outcome, calls.at(-1)]).toEqual([done, 'lateChange']);
  }));
