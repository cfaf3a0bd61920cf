import { RaftInvariantError } from '../errors.js';
import type { Inflights } from './inflights.js';

/**
 * The way a leader replicates to a follower.
 *
 * - `StateProbe`: the end of the follower's log is unknown. It gets one append per heartbeat until it responds.
 * - `StateReplicate`: appends are pipelined, without waiting for responses.
 * - `StateSnapshot`: it needs compacted entries. It gets a snapshot, and no appends until that arrives or fails.
 */
export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot';

/** The leader's replication state for one member. Invariant: `match < next`. */
export class Progress {
  /** The highest index at which the member's log is known to match the leader's. */
  match: bigint;
  /** The next entry to send. */
  next: bigint;
  state: ProgressState = 'StateProbe';
  /** In `StateSnapshot`: the index of the snapshot that was sent. */
  pendingSnapshot = 0n;
  /** Whether the member has responded since the last quorum check. */
  recentActive = false;
  /**
   * Whether appends wait for a response, because a probe is in flight or the appends in flight have reached their
   * limit.
   */
  appendPaused = false;
  readonly inflights: Inflights;
  isLearner: boolean;
  /**
   * The highest commit index sent to the member. It is lowered when `next` moves back, because the member cannot have
   * committed entries that it never received.
   */
  #sentCommit = 0n;

  constructor(match: bigint, next: bigint, inflights: Inflights, isLearner: boolean) {
    this.match = match;
    this.next = next;
    this.inflights = inflights;
    this.isLearner = isLearner;
  }

  /** Returns a copy whose `isLearner` can change independently. The copy shares `inflights` with this object. */
  clone(): Progress {
    const copy = new Progress(this.match, this.next, this.inflights, this.isLearner);
    copy.state = this.state;
    copy.pendingSnapshot = this.pendingSnapshot;
    copy.recentActive = this.recentActive;
    copy.appendPaused = this.appendPaused;
    copy.#sentCommit = this.#sentCommit;
    return copy;
  }

  becomeProbe(): void {
    // The snapshot may have arrived, so probe from the entry after it.
    const from =
      this.state === 'StateSnapshot' && this.pendingSnapshot > this.match ? this.pendingSnapshot : this.match;
    this.#become('StateProbe');
    this.next = from + 1n;
    this.#lowerSentCommit();
  }

  becomeReplicate(): void {
    this.#become('StateReplicate');
    this.next = this.match + 1n;
  }

  becomeSnapshot(index: bigint): void {
    this.#become('StateSnapshot');
    this.pendingSnapshot = index;
    this.next = index + 1n;
    this.#sentCommit = index;
  }

  #become(state: ProgressState): void {
    this.appendPaused = false;
    this.pendingSnapshot = 0n;
    this.state = state;
    this.inflights.reset();
  }

  get paused(): boolean {
    return this.appendPaused || this.state === 'StateSnapshot';
  }

  /** Records a sent append. `last` is the index of its last entry, or `undefined` if it was empty. */
  sentEntries(last: bigint | undefined, bytes: number): void {
    if (this.state === 'StateReplicate') {
      if (last !== undefined) {
        this.next = last + 1n;
        this.inflights.add(last, bytes);
      }
      // At the limit of appends in flight, pause. After each heartbeat response, an empty append then acts as a probe.
      this.appendPaused = this.inflights.full;
    } else if (this.state === 'StateProbe') {
      if (last !== undefined) this.appendPaused = true;
    } else throw new RaftInvariantError(`sending append in unhandled state ${this.state}`);
  }

  sentCommit(commit: bigint): void {
    this.#sentCommit = commit;
  }

  /** Returns whether sending this commit index can advance the member's commit index. */
  canBumpCommit(commit: bigint): boolean {
    return commit > this.#sentCommit && this.#sentCommit < this.next - 1n;
  }

  /** Records that the member has all entries up to `index`. Returns false if that was already known. */
  maybeUpdate(index: bigint): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1n;
    this.appendPaused = false;
    return true;
  }

  /**
   * Handles the rejection of an append after `rejected`. The logs may match up to `hint`. Returns false for a stale
   * rejection.
   */
  maybeDecrTo(rejected: bigint, hint: bigint): boolean {
    if (this.state === 'StateReplicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1n;
      this.#lowerSentCommit();
      return true;
    }
    // Probes are sent one at a time, so a rejection of any but the last is stale.
    if (this.next - 1n !== rejected) return false;
    const next = rejected < hint + 1n ? rejected : hint + 1n;
    this.next = next > this.match ? next : this.match + 1n;
    this.#lowerSentCommit();
    this.appendPaused = false;
    return true;
  }

  #lowerSentCommit(): void {
    const highest = this.next - 1n;
    if (this.#sentCommit > highest) this.#sentCommit = highest;
  }

  status(): ProgressStatus {
    const { match, next, state, paused, pendingSnapshot, recentActive, isLearner } = this;
    const { count, full } = this.inflights;
    return {
      match,
      next,
      state,
      isLearner,
      paused,
      pendingSnapshot,
      recentActive,
      inflight: count,
      inflightFull: full,
    };
  }

  toString(): string {
    return describeProgress(this.status());
  }
}

/** A copy of the leader's replication state for one member. */
export interface ProgressStatus {
  /** The highest index known to be replicated to the member. */
  readonly match: bigint;
  /** The index of the next entry to send. */
  readonly next: bigint;
  /** The way entries are currently sent to the member. */
  readonly state: ProgressState;
  /** Whether the member is a learner. */
  readonly isLearner: boolean;
  /** Whether appends are paused until the member responds. */
  readonly paused: boolean;
  /** The index of the snapshot in flight, or 0. */
  readonly pendingSnapshot: bigint;
  /** Whether the member has responded since the last quorum check. */
  readonly recentActive: boolean;
  /** The number of appends in flight. */
  readonly inflight: number;
  /** Whether the appends in flight have reached their limit. */
  readonly inflightFull: boolean;
}

export function describeProgress(progress: ProgressStatus): string {
  let text = `${progress.state} match=${progress.match} next=${progress.next}`;
  if (progress.isLearner) text += ' learner';
  if (progress.paused) text += ' paused';
  if (progress.pendingSnapshot > 0n) text += ` pendingSnap=${progress.pendingSnapshot}`;
  if (!progress.recentActive) text += ' inactive';
  if (progress.inflight > 0) text += ` inflight=${progress.inflight}${progress.inflightFull ? '[full]' : ''}`;
  return text;
}
