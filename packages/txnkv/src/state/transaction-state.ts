/** The state of a transaction. `outcome()` returns the definite result of a finished one. */
export type State =
  | { readonly kind: 'active' | 'committing' | 'rollingBack' | 'rolledBack' | 'undetermined' }
  | {
      readonly kind: 'committed';
      /** The commit timestamp, or `undefined` if nothing was written. */
      readonly commitTs: bigint | undefined;
    };

/**
 * The state of a transaction.
 *
 * - `active`: it accepts reads, writes and locks.
 * - `committing`, `rollingBack`: a commit or rollback is in progress.
 * - `committed`, `rolledBack`: the outcome is final.
 * - `undetermined`: the commit got no response. Call `outcome()`.
 */
export type TransactionState = State['kind'];

export const active: State = Object.freeze({ kind: 'active' });

const next: Readonly<Record<TransactionState, readonly TransactionState[]>> = {
  active: ['committing', 'rollingBack', 'rolledBack'],
  committing: ['committed', 'rolledBack', 'undetermined'],
  rollingBack: ['rolledBack'],
  undetermined: ['committed', 'rolledBack'],
  committed: [],
  rolledBack: [],
};

/**
 * Validates a state transition. Any other transition is a bug in the client, and throws a `RangeError`.
 *
 * | From | To | Cause |
 * | --- | --- | --- |
 * | `active` | `committing`, `rollingBack` | `commit`, `rollback` |
 * | | `rolledBack` | the transaction was garbage-collected, or a pipelined one was aborted |
 * | `committing` | `committed` | the commit was acknowledged, or there was nothing to commit |
 * | | `rolledBack` | a failure that rules out a commit |
 * | | `undetermined` | the commit was sent, but got no response |
 * | `rollingBack` | `rolledBack` | |
 * | `undetermined` | `committed`, `rolledBack` | the result of `outcome` |
 */
export function moved(from: State, to: State): State {
  if (next[from.kind].includes(to.kind)) return to;
  throw new RangeError(`a transaction cannot change from ${from.kind} to ${to.kind}`);
}
