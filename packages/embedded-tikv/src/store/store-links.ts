import type { Clock, Random } from '@tikv-client/runtime';
import type { metapb } from '@tikv-client/kvproto';
import type { PeerMessage } from '../region/peer-host.js';
import type { RegionPeer } from '../region/region-peer.js';
import { StoreDisks } from '../region/store-disks.js';
import type { ReadGuard, ReadIndex } from './replica-reads.js';

/** The part of a store that other stores can call through `StoreLinks`. */
export interface LinkedStore {
  readonly id: bigint;
  readonly running: boolean;
  /** The store's peer of the region, created empty if it is missing. Undefined if the region was merged away there. */
  ensurePeer(region: metapb.Region): RegionPeer | undefined;
  /** The leader's read index for the replica on store `from`. Undefined while its leadership is unconfirmed. */
  readIndex(regionId: bigint, from: bigint, guard: ReadGuard | undefined): ReadIndex | undefined;
  /**
   * Receives a leader's claim that all transactions at or below `ts` are applied once the log is applied to `index`.
   */
  learnSafeTs(regionId: bigint, ts: bigint, index: number): void;
  /** Requests an early advance of the region's safe timestamp, because a replica has rejected a stale read. */
  wantSafeTs(regionId: bigint): void;
}

/** The range of the random delay of each message between stores, in milliseconds. Zero delivers synchronously. */
export interface ReplicationDelay {
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * The network between stores. Messages are direct calls, optionally delayed, and in order for each pair of stores. They
 * are dropped if either store is stopped or partitioned.
 */
export class StoreLinks {
  /** Real stores attach their disk usage to messages. Here all stores see a change immediately. */
  readonly disks = new StoreDisks();
  readonly #stores = new Map<bigint, LinkedStore>();
  readonly #cutOff = new Set<bigint>();
  /** Listeners that wait for a partition to heal, by store id. */
  readonly #healing = new Map<bigint, Set<() => void>>();
  readonly #slowMs = new Map<bigint, number>();
  /** The arrival time of the latest delayed message between two stores, by `from>to`. */
  readonly #busyUntil = new Map<string, number>();
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #delay: ReplicationDelay;
  readonly #isDelayed: boolean;

  constructor(delay: ReplicationDelay, deps: { readonly clock: Clock; readonly random: Random }) {
    this.#clock = deps.clock;
    this.#random = deps.random;
    this.#delay = delay;
    this.#isDelayed = delay.maxMs > 0;
  }

  add(store: LinkedStore): void {
    this.#stores.set(store.id, store);
  }

  setCutOff(storeId: bigint, cutOff: boolean): void {
    if (cutOff) {
      this.#cutOff.add(storeId);
      return;
    }
    this.#cutOff.delete(storeId);
    const waiting = this.#healing.get(storeId) ?? [];
    this.#healing.delete(storeId);
    for (const listener of waiting) listener();
  }

  /**
   * Calls `listener` when the store's partition heals, in registration order. Returns a function that unregisters it.
   */
  onHealed(storeId: bigint, listener: () => void): () => void {
    const waiting = this.#healing.get(storeId) ?? new Set();
    this.#healing.set(storeId, waiting.add(listener));
    return () => void waiting.delete(listener);
  }

  isCutOff(storeId: bigint): boolean {
    return this.#cutOff.has(storeId);
  }

  setSlow(storeId: bigint, ms: number): void {
    if (ms > 0) this.#slowMs.set(storeId, ms);
    else this.#slowMs.delete(storeId);
  }

  slowMs(storeId: bigint): number {
    return this.#slowMs.get(storeId) ?? 0;
  }

  /** The other store, if a message sent now would get through. */
  reach(from: bigint, to: bigint): LinkedStore | undefined {
    const store = this.#stores.get(to);
    if (store === undefined || !store.running || this.#stores.get(from)?.running !== true) return undefined;
    if (this.#cutOff.size > 0 && (this.#cutOff.has(from) || this.#cutOff.has(to))) return undefined;
    return store;
  }

  /** Sends a message from a peer to the same region's peer on another store. */
  send(to: bigint, from: RegionPeer, message: PeerMessage): void {
    const { region, storeId } = from;
    const pair = `${storeId}>${to}`;
    const delay = this.#isDelayed || this.#slowMs.size > 0 ? this.#randomDelay(storeId, to) : 0;
    if (delay === 0 && (this.#busyUntil.size === 0 || (this.#busyUntil.get(pair) ?? 0) < this.#clock.monotonic())) {
      this.reach(storeId, to)?.ensurePeer(region)?.receive(storeId, message);
      return;
    }
    const now = this.#clock.monotonic();
    const arrival = Math.max(now + delay, this.#busyUntil.get(pair) ?? 0);
    this.#busyUntil.set(pair, arrival);
    this.#clock
      .setTimer(arrival - now, () => {
        this.reach(storeId, to)?.ensurePeer(region)?.receive(storeId, message);
      })
      .unref();
  }

  #randomDelay(from: bigint, to: bigint): number {
    const { minMs, maxMs } = this.#delay;
    const jitter = maxMs === 0 ? 0 : minMs + this.#random.next() * (maxMs - minMs);
    return jitter + this.slowMs(from) + this.slowMs(to);
  }
}
