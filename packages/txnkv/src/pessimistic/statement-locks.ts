import type { LockFinding } from '../request/pessimistic-lock.js';

/** A key that is held, and what is known about it. */
export interface Held extends LockFinding {
  readonly key: Uint8Array;
  /** The one that the lock names in its store. */
  readonly primary: Uint8Array;
  /** `value` is the newest one. */
  readonly valueKnown: boolean;
  /** Others may have the lock too. */
  readonly shared: boolean;
  /** The timestamp of the lock in its store. */
  readonly forUpdateTs: bigint;
  /** On the monotonic scale, ms. */
  readonly lockedAt: number;
}

/** A lock this old may have been lost unseen: it is asked for again (client-go: 20 s). */
const reusableMs = 20_000;

/** Locks of a statement that may run several times: what a run does not ask for again goes when the next one begins, or the last ends. */
export class StatementLocks {
  /** Names of what the present run has locked. */
  readonly taken = new Set<string>();
  /** What the run before had locked, and this one has not asked for. */
  readonly spare = new Map<string, Held>();
  /** The statement has chosen the transaction's primary, in this run or the one before. */
  primary: Uint8Array | undefined;

  /** The lock of the run before, if it is as good as a new one. */
  reuse(name: string, now: number): Held | undefined {
    const held = this.spare.get(name);
    return held === undefined || now - held.lockedAt >= reusableMs ? undefined : held;
  }

  /** The run is over and another one begins: hands out what nobody has asked for twice. */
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
