import type { RegionErrorKind } from '@tikv-client/errors';

/** A mark against a replica that lasts for the rest of one request on one region. */
export type TrialFlag =
  /** It said that it does not lead. */
  | 'notLeader'
  /** It is taken for the leader and has been busy twice: it may have lost the lead and be too busy to know. */
  | 'suspect'
  /** It took longer than the caller allows one attempt. */
  | 'deadline'
  /** A stale read came too early for it. */
  | 'dataNotReady'
  | 'busy';

const bits: Readonly<Record<TrialFlag, number>> = { notLeader: 1, suspect: 2, deadline: 4, dataNotReady: 8, busy: 16 };
const noErrors: readonly RegionErrorKind[] = [];

/** What a selector remembers of one replica. One is made for each replica and request, so it is small. */
export class Trial {
  attempts = 0;
  attemptedMs = 0;
  /** The kinds of errors that it gave, each once. */
  errors = noErrors;
  #flags = 0;

  has(flag: TrialFlag): boolean {
    return (this.#flags & bits[flag]) !== 0;
  }

  add(flag: TrialFlag): void {
    this.#flags |= bits[flag];
  }

  /** Returns whether it was there. */
  remove(flag: TrialFlag): boolean {
    const had = this.has(flag);
    this.#flags &= ~bits[flag];
    return had;
  }
}
