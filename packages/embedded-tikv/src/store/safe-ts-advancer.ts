import { mayStillWrite, oldestWritingLock } from '@tikv-client/percolator';
import type { LockPlace } from '@tikv-client/percolator';
import type { RegionPeer } from '../region/region-peer.js';
import type { TxnState } from './txn/txn-state.js';

export interface SafeTsHost {
  readonly peers: Iterable<RegionPeer>;
  readonly txn: TxnState;
  /** A timestamp from PD, or undefined while the store cannot get one. */
  timestamp(): bigint | undefined;
  /** Announces a safe timestamp to all replicas of a region, including this store's. */
  claimSafeTs(peer: RegionPeer, ts: bigint, index: number): void;
}

/** A rejected stale read that is more than this many ms ahead of the safe timestamp triggers an early advance. */
const earlyAdvanceLagMs = 200n;
const logicalBits = 18n;

/** Whether a rejected stale read at `version` should trigger an early advance. */
export function needsEarlyAdvance(version: bigint, safeTs: bigint): boolean {
  return version >> logicalBits > (safeTs >> logicalBits) + earlyAdvanceLagMs;
}

/**
 * Advances the safe timestamps of the regions that a store leads: to the start timestamp of their oldest lock, or to a
 * fresh PD timestamp if they have none. Runs at every interval, and earlier for a region that rejected a stale read.
 */
export class SafeTsAdvancer {
  readonly #host: SafeTsHost;
  readonly #intervalMs: number;
  readonly #wanted = new Set<bigint>();
  /** The lock that holds back each region's safe timestamp, by region id. */
  readonly #blockingLocks = new Map<bigint, LockPlace>();
  #dueAt = -Infinity;

  constructor(host: SafeTsHost, intervalMs: number) {
    this.#host = host;
    this.#intervalMs = intervalMs;
  }

  /** Advances the region at the next tick, without waiting for the interval. */
  want(regionId: bigint): void {
    this.#wanted.add(regionId);
  }

  tick(now: number): void {
    const isDue = now >= this.#dueAt;
    if (!isDue && this.#wanted.size === 0) return;
    const ts = this.#host.timestamp();
    if (ts === undefined) return;
    if (isDue) this.#dueAt = now + this.#intervalMs;
    const { txn, peers } = this.#host;
    // After this, only a commit that is already in flight can get a timestamp at or below `ts`.
    txn.maxTs.raise(ts);
    const bound = txn.guarded.oldestStartTs(ts);
    for (const peer of peers) {
      if (!peer.replica.isLeader || !(isDue || this.#wanted.has(peer.region.id))) continue;
      this.#advance(peer, bound);
    }
  }

  clear(): void {
    this.#wanted.clear();
    this.#blockingLocks.clear();
    this.#dueAt = -Infinity;
  }

  #advance(peer: RegionPeer, bound: bigint): void {
    const { id } = peer.region;
    if (peer.readIndex() === undefined) {
      this.#wanted.add(id);
      return;
    }
    this.#wanted.delete(id);
    let oldest = this.#blockingLocks.get(id);
    // There may be a million locks, so skip the scan while the same lock still blocks the region.
    if (oldest !== undefined && oldest.startTs <= peer.safeTs.value && mayStillWrite(peer.data, oldest)) return;
    try {
      oldest = oldestWritingLock(peer.data, {}, bound);
    } catch {
      // The lock column family holds raw data, so this region has no transactions.
      oldest = undefined;
    }
    if (oldest === undefined) this.#blockingLocks.delete(id);
    else this.#blockingLocks.set(id, oldest);
    const safeTs = oldest?.startTs ?? bound;
    if (safeTs > peer.safeTs.value) this.#host.claimSafeTs(peer, safeTs, peer.replica.appliedIndex);
  }
}
