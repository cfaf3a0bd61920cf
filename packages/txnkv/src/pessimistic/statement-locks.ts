import type { LockFinding } from '../request/pessimistic-lock.js';

/** A locked key and its known state. */
export interface Held extends LockFinding {
  readonly key: Uint8Array;
  /** The primary key that the stored lock names. */
  readonly primary: Uint8Array;
  /** Whether `value` is known to be the latest value. */
  readonly valueKnown: boolean;
  /** Whether other transactions may hold the lock too. */
  readonly shared: boolean;
  /** The `for_update_ts` of the stored lock. */
  readonly forUpdateTs: bigint;
  /** When the lock was taken, in monotonic milliseconds. */
  readonly lockedAt: number;
}

/** A lock this old may have been lost unnoticed, so it is requested again (client-go: 20 s). */
const reusableMs = 20_000;

/**
 * The locks of a retryable statement. A run is one execution of the statement. A lock of the previous run that the
 * current run does not request again is released when the current run finishes.
 */
export class StatementLocks {
  /** Keys, as text, that the current run has locked. */
  readonly taken = new Set<string>();
  /** Locks of the previous run that the current run has not requested. */
  readonly spare = new Map<string, Held>();
  /** The transaction's primary key, if this statement chose it in the current or previous run. */
  primary: Uint8Array | undefined;

  /** Returns the previous run's lock on a key, if it is recent enough to reuse. */
  reuse(name: string, now: number): Held | undefined {
    const held = this.spare.get(name);
    return held === undefined || now - held.lockedAt >= reusableMs ? undefined : held;
  }

  /** Starts another run. Returns the keys to release: those that the finished run did not request again. */
  repeat(held: ReadonlyMap<string, Held>): Uint8Array[] {
    const left = Array.from(this.spare.values(), ({ key }) => key);
    this.spare.clear();
    for (const name of this.taken) {
      const lock = held.get(name);
      if (lock !== undefined) this.spare.set(name, lock);
    }
    this.taken.clear();
    return left;
  }
}
