import { LatchConflictError, ReadConflictError, WriteConflictError } from '@tikv-client/errors';
import type { TransactionCore } from '../state/transaction-core.js';

/** The commit timestamps of the nested transactions that explain the outer one's `error`. */
export function conflictingCommits(
  outer: TransactionCore,
  nested: readonly TransactionCore[],
  error: unknown,
): bigint[] {
  const conflicts = ({ buffer }: TransactionCore): boolean => {
    if (error instanceof WriteConflictError || error instanceof ReadConflictError)
      return buffer.get(error.key) !== undefined;
    // This error names no key.
    return (
      error instanceof LatchConflictError && buffer.entries().some(({ key }) => outer.buffer.get(key) !== undefined)
    );
  };
  return nested.filter(conflicts).flatMap(({ state }) => (state.kind === 'committed' ? (state.commitTs ?? []) : []));
}
