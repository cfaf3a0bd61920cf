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
 * The only way from one state to another; any other step is a mistake in the client, and throws a `RangeError`.
 *
 * | from | to | by |
 * | --- | --- | --- |
 * | `active` | `committing`, `rollingBack` | `commit`, `rollback` |
 * | | `rolledBack` | nobody holds the transaction any more |
 * | `committing` | `committed` | the answer for the primary key, or nothing to commit |
 * | | `rolledBack` | any failure that says that it is not committed |
 * | | `undetermined` | a commit that was sent and not answered |
 * | `rollingBack` | `rolledBack` | |
 * | `undetermined` | `committed`, `rolledBack` | the answer to `outcome` |
 */
export function moved(from: State, to: State): State {
  if (next[from.kind].includes(to.kind)) return to;
  throw new RangeError(`a transaction cannot change from ${from.kind} to ${to.kind}`);
}
