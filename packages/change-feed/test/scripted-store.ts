import assert from 'node:assert/strict';
import { createKeyspaceCodec } from '@tikv-client/codec';
import { cdcMethods, cdcpb, metapb } from '@tikv-client/kvproto';
import type { DeepPartial } from '@tikv-client/kvproto';
import { createRegionCache } from '@tikv-client/region-cache';
import type { RegionInfo, RegionLoader } from '@tikv-client/region-cache';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import type { MinimalChannel, StreamHandlers } from '@tikv-client/transport';
import { expect } from 'vitest';
import { createFeedSource } from '../src/index.js';
import type { ChangeFeed, FeedLocks, FeedSource, WatchOptions } from '../src/index.js';
import { initialized } from './rows.js';

/** One region with a leader and a follower, whose events the test writes. */
export class ScriptedStore {
  readonly clock = new SimulatedClock();
  readonly requests: cdcpb.ChangeDataRequest[] = [];
  readonly retries: string[] = [];
  readonly warnings: string[] = [];
  readonly dialled: string[] = [];
  regionLookups = 0;
  /** Whether PD reports the follower as the leader. */
  hasLeaderMoved = false;
  /** The error of the version check before each registration. */
  unsupported: Error | undefined;
  safePoint = 0n;
  /** The errors of the next lookups of the safe point. */
  readonly safePointErrors: Error[] = [];
  readonly holds = new Set<string>();
  #handlers: StreamHandlers | undefined;

  /** Runs `script` with a feed of the keys from `a` to `c` after timestamp 10, whose region is initialized. */
  static async run(
    script: (store: ScriptedStore, feed: ChangeFeed, source: FeedSource) => Promise<void>,
    options?: Pick<WatchOptions, 'bufferBytes'>,
    locks?: FeedLocks,
  ): Promise<void> {
    const store = new ScriptedStore();
    const logger = { ...silentLogger, warn: (message: string) => void store.warnings.push(message) };
    const world = { clock: store.clock, random: new SeededRandom(1), logger };
    const cache = createRegionCache({}, { loader: loader(store), ...world });
    const source = createFeedSource({
      ...world,
      cache,
      clusterId: 7n,
      codec: createKeyspaceCodec({ apiVersion: 'v1', mode: 'txn' }),
      connect: (address) => store.#connect(address),
      assertSupported: async () => {
        if (store.unsupported) throw store.unsupported;
      },
      getTimestamp: async () => 10n,
      gc: {
        safePoint: async () =>
          store.safePointErrors.length > 0 ? Promise.reject(store.safePointErrors.shift()) : store.safePoint,
        protect: async (id) => void store.holds.add(id),
        unprotect: async (id) => void store.holds.delete(id),
      },
      observer: { onRetry: (reason) => store.retries.push(reason), onBatch: () => {}, onPause: () => {} },
      timeoutMs: 1000,
    });
    const main = async (): Promise<void> => {
      const starting = source.watch({ start: Buffer.from('a'), end: Buffer.from('c'), locks }, options);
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
    this.message({ events: [{ regionId: 1n, requestId, event }] });
  }

  rows(...entries: cdcpb.Event_Row[]): void {
    this.event({ $case: 'entries', entries: { entries } });
  }

  resolve(ts: bigint): void {
    this.message({ resolvedTs: { regions: [1n, 99n], ts } });
  }

  message(message: DeepPartial<cdcpb.ChangeDataEvent>): void {
    this.send(cdcMethods.EventFeed.response.encode(cdcpb.ChangeDataEvent.fromPartial(message)));
  }

  #connect(address: string): MinimalChannel {
    this.dialled.push(address);
    return {
      address,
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

function loader(script: ScriptedStore): RegionLoader {
  const leader = metapb.Peer.fromPartial({ id: 2n, storeId: 3n });
  const meta = metapb.Region.fromPartial({
    id: 1n,
    regionEpoch: { version: 4n, confVer: 5n },
    peers: [leader, { id: 6n, storeId: 7n }],
  });
  const region: RegionInfo = { meta, leader, downPeers: [], pendingPeers: [], buckets: undefined };
  const stores = [
    { id: 3n, address: 'leader:1' },
    { id: 7n, address: 'follower:1' },
  ].map((store) => metapb.Store.fromPartial(store));
  const one = async (): Promise<RegionInfo> => {
    script.regionLookups += 1;
    return script.hasLeaderMoved ? { ...region, leader: meta.peers[1] } : region;
  };
  const all = async () => [await one()];
  const regions = { getRegion: one, getPrevRegion: one, getRegionById: one, scanRegions: all, batchScanRegions: all };
  return {
    ...regions,
    getStore: async (id) => stores.find((store) => store.id === id),
    getAllStores: async () => stores,
  };
}

export async function nextKeys(feed: ChangeFeed): Promise<string[]> {
  for await (const { changes } of feed) return changes.map(({ key }) => Buffer.from(key).toString());
  return [];
}
