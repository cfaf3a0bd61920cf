import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * The kind of a rejection, which determines how the request continues:
 *
 * - `locked`: all such errors are collected, and the remaining mutations are still checked
 * - `assertion`: the first such error is kept, and the remaining mutations are still checked
 * - `conflict`, `lockNotFound`, `other`: the request fails immediately
 */
export type RejectionCause = 'locked' | 'conflict' | 'lockNotFound' | 'assertion' | 'other';

/** Why a mutation cannot be prewritten. */
export class Rejection {
  readonly cause: RejectionCause;
  readonly error: kvrpcpb.KeyError;

  constructor(cause: RejectionCause, error: kvrpcpb.KeyError) {
    this.cause = cause;
    this.error = error;
  }

  /** Whether a retried request could get this error because its first attempt was committed. */
  mayBeCommitted(startTs: bigint): boolean {
    if (this.cause === 'locked' || this.cause === 'lockNotFound') return true;
    return (this.error.conflict?.conflictCommitTs ?? 0n) > startTs;
  }
}
