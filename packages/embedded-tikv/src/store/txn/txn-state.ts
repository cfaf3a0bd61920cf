import type { Clock } from '@tikv-client/runtime';
import type { RegionPeer } from '../../region/region-peer.js';
import { GuardedLocks } from './concurrency/guarded-locks.js';
import { MaxTs } from './concurrency/max-ts.js';
import { MaxTsSync } from './concurrency/max-ts-sync.js';
import { RawTimestamps } from './concurrency/raw-timestamps.js';
import { TxnStatusCache } from './concurrency/txn-status-cache.js';
import { DeadlockDetector } from './deadlock/deadlock-detector.js';
import { MemoryLocks } from './memory-locks/memory-locks.js';
import type { TxnSeededBugs } from './txn-seeded-bugs.js';
import { LockWaits } from './wait/lock-waits.js';

export interface TxnOptions {
  /** Longest wait for a lock, in ms. */
  readonly waitForLockTimeoutMs: number;
  /** Delay until all but the first waiter of a key are woken, in ms. */
  readonly wakeUpDelayMs: number;
  /** Maximum number of requests on one store that wait for locks. */
  readonly maxLockWaiters: number;
  /** Limit on the bytes of one leader's in-memory pessimistic locks. With 0, all are persisted. */
  readonly maxPeerMemoryLockBytes: number;
  /** The same limit for a store. */
  readonly maxStoreMemoryLockBytes: number;
  /** How far the timestamps of raw writes under API v2 are behind PD's, in ms. */
  readonly rawTimestampLagMs: number;
  readonly seededBugs: TxnSeededBugs;
}

export interface TxnDeps {
  readonly clock: Clock;
  /** A timestamp from PD, or undefined while PD is unreachable or has no leader. */
  readonly timestamp: () => bigint | undefined;
  /** The cluster's deadlock detector; undefined while the store that has it cannot be reached. */
  readonly detector: () => DeadlockDetector | undefined;
}

/** The in-memory state that the transactions on one store share. A restart loses all of it. */
export class TxnState {
  readonly options: TxnOptions;
  readonly maxTs = new MaxTs();
  readonly guarded = new GuardedLocks();
  readonly rawTimestamps: RawTimestamps;
  readonly committed: TxnStatusCache;
  readonly memoryLocks: MemoryLocks;
  readonly waits: LockWaits;
  /** The detector for the whole cluster, in use while this store leads the first region. */
  readonly ownDetector: DeadlockDetector;
  readonly #sync = new MaxTsSync();
  readonly #deps: TxnDeps;

  constructor(options: TxnOptions, deps: TxnDeps) {
    const { clock } = deps;
    this.options = options;
    this.#deps = deps;
    this.rawTimestamps = new RawTimestamps(options.rawTimestampLagMs, {
      now: () => clock.monotonic(),
      timestamp: deps.timestamp,
    });
    this.committed = new TxnStatusCache(() => clock.monotonic());
    this.memoryLocks = new MemoryLocks({
      maxPeerBytes: options.maxPeerMemoryLockBytes,
      maxStoreBytes: options.maxStoreMemoryLockBytes,
    });
    this.waits = new LockWaits(
      {
        timeoutMs: options.waitForLockTimeoutMs,
        wakeUpDelayMs: options.wakeUpDelayMs,
        maxWaiters: options.maxLockWaiters,
      },
      clock,
    );
    this.ownDetector = new DeadlockDetector({ edgeTtlMs: options.waitForLockTimeoutMs, maxEdges: 65_536 }, () =>
      clock.monotonic(),
    );
  }

  get detector(): DeadlockDetector | undefined {
    return this.#deps.detector();
  }

  /** Whether `max_ts` covers all reads that earlier leaders of the region served. */
  isMaxTsSynced(peer: RegionPeer): boolean {
    if (this.options.seededBugs.maxTsSyncNotAwaited === true) return true;
    return this.#sync.isSynced(peer);
  }

  /** Called when the peer's role or term changes. */
  roleChanged(peer: RegionPeer): void {
    this.memoryLocks.roleChanged(peer);
    if (peer.region.startKey.length === 0) this.ownDetector.clear();
    if (peer.replica.isLeader) this.syncMaxTs(peer);
  }

  /** Resyncs `max_ts` after a merge, because other leaders served the reads of the absorbed keys. */
  absorbed(peer: RegionPeer): void {
    this.#sync.forget(peer);
    if (peer.replica.isLeader) this.syncMaxTs(peer);
  }

  /** Raises `max_ts` to a PD timestamp for a new leader. Call it again until PD has provided one. */
  syncMaxTs(peer: RegionPeer): void {
    if (this.#sync.isSynced(peer) || this.options.seededBugs.maxTsSyncNotAwaited === true) return;
    const ts = this.#deps.timestamp();
    if (ts === undefined) return;
    this.maxTs.raise(ts);
    this.rawTimestamps.skipTo(ts);
    this.#sync.synced(peer);
  }

  debugSnapshot(): Readonly<Record<string, unknown>> {
    return {
      maxTs: String(this.maxTs.value),
      lockWaiters: this.waits.size,
      guardedLocks: this.guarded.size,
      memoryLockBytes: this.memoryLocks.bytes,
      deadlockEdges: this.ownDetector.size,
    };
  }

  close(): void {
    this.waits.clear();
    this.memoryLocks.clear();
    this.guarded.clear();
    this.committed.clear();
    this.ownDetector.clear();
    this.#sync.clear();
  }
}
