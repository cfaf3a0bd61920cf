import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regionErrors } from '../region/region-errors.js';
import type { RegionPeer } from '../region/region-peer.js';
import type { TxnState } from './txn/txn-state.js';

/** A check that runs on the leader's store before it returns a read index. Returns the read's error, if any. */
export type ReadGuard = (leader: TxnState) => kvrpcpb.KeyError | undefined;

/** The index that a replica must apply before it serves a read, or the lock that blocks the read. */
export type ReadIndex = { readonly index: number } | { readonly locked: kvrpcpb.KeyError };

/** One read that a replica serves itself. */
export interface ReplicaRead {
  readonly guard: ReadGuard | undefined;
  readonly run: () => void;
  readonly refuse: (error: errorpb.Error) => void;
  readonly fail: (error: kvrpcpb.KeyError) => void;
}

export interface ReplicaReadHost {
  /** Monotonic milliseconds. */
  now(): number;
  /** Requests a read index from the leader's store. Undefined while the leader is unreachable or unconfirmed. */
  askReadIndex(leader: bigint, peer: RegionPeer, guard: ReadGuard | undefined): ReadIndex | undefined;
}

export interface ReplicaReadLimits {
  /** Maximum number of reads that wait for a read index. Further reads are rejected with `ServerIsBusy`. */
  readonly maxWaiting: number;
  /** A read that gets no read index within this many ms is rejected with `NotLeader`. */
  readonly patienceMs: number;
}

/** The replica reads of one store. Each gets a read index from the leader, and waits until that index is applied. */
export class ReplicaReads {
  readonly #host: ReplicaReadHost;
  readonly #limits: ReplicaReadLimits;
  #waiting: { readonly peer: RegionPeer; readonly read: ReplicaRead; readonly until: number }[] = [];

  constructor(host: ReplicaReadHost, limits: ReplicaReadLimits) {
    this.#host = host;
    this.#limits = limits;
  }

  get unanswered(): number {
    return this.#waiting.length;
  }

  serve(peer: RegionPeer, read: ReplicaRead): void {
    if (this.#tryServe(peer, read)) return;
    const { maxWaiting, patienceMs } = this.#limits;
    if (this.#waiting.length >= maxWaiting) read.refuse(regionErrors.serverIsBusy('raftstore is busy'));
    else this.#waiting.push({ peer, read, until: this.#host.now() + patienceMs });
  }

  /** Retries the reads that have no read index yet. */
  tick(): void {
    if (this.#waiting.length === 0) return;
    const waiting = this.#waiting;
    const now = this.#host.now();
    this.#waiting = [];
    for (const one of waiting) {
      const { peer, read, until } = one;
      if (this.#tryServe(peer, read)) continue;
      if (now < until) this.#waiting.push(one);
      else read.refuse(regionErrors.notLeader(peer.region.id, undefined));
    }
  }

  clear(): void {
    this.#waiting = [];
  }

  /** Returns false if the leader gave no read index, so that the read must be retried. */
  #tryServe(peer: RegionPeer, read: ReplicaRead): boolean {
    const { leader } = peer.replica;
    if (leader === undefined) {
      read.refuse(regionErrors.notLeader(peer.region.id, undefined));
      return true;
    }
    const readIndex = this.#host.askReadIndex(leader, peer, read.guard);
    if (readIndex === undefined) return false;
    if ('locked' in readIndex) read.fail(readIndex.locked);
    else if (readIndex.index <= peer.replica.appliedIndex) read.run();
    else peer.appliedReads.wait(readIndex.index, read.run);
    return true;
  }
}
