import type { RegionErrorKind } from '@tikv-client/errors';

/** A mark against a replica that lasts for the rest of one request on one region. */
export type TrialFlag =
  /** It responded with `NotLeader`. */
  | 'notLeader'
  /** The presumed leader was busy twice. It may have lost leadership and be too busy to notice. */
  | 'suspect'
  /** It exceeded the caller's attempt timeout. */
  | 'deadline'
  /** Its safe timestamp was below that of a stale read. */
  | 'dataNotReady'
  | 'busy';

const bits: Readonly<Record<TrialFlag, number>> = { notLeader: 1, suspect: 2, deadline: 4, dataNotReady: 8, busy: 16 };
const noErrors: readonly RegionErrorKind[] = [];

/** A selector's state for one replica. It is kept small, because each request creates one per replica. */
export class Trial {
  attempts = 0;
  attemptedMs = 0;
  /** The distinct kinds of errors that it returned. */
  errors = noErrors;
  #flags = 0;

  has(flag: TrialFlag): boolean {
    return (this.#flags & bits[flag]) !== 0;
  }

  add(flag: TrialFlag): void {
    this.#flags |= bits[flag];
  }

  /** Clears a flag, and returns whether it was set. */
  remove(flag: TrialFlag): boolean {
    const had = this.has(flag);
    this.#flags &= ~bits[flag];
    return had;
  }
}
