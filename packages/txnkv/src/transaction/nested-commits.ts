import { LatchConflictError, ReadConflictError, WriteConflictError } from '@tikv-client/errors';
import { awaitingMarks, runMarked } from '@tikv-client/runtime';
import type { TransactionCore } from '../state/transaction-core.js';

/** The number of nested commits that are kept for one run of a callback. */
const maxCommits = 1000;

/**
 * Finds the transactions that a `runTransaction` callback commits while it runs. Timing alone cannot distinguish them
 * from other requests of the same process, so a commit counts only if the callback is awaiting it.
 */
export class NestedCommits {
  /** The callbacks that are running, oldest first, by their transaction's start timestamp. */
  readonly #watched = new Map<string, { readonly startTs: bigint; readonly found: TransactionCore[] }>();

  /** Runs the callback of the transaction `startTs`, and adds its nested commits to `found` until it ends or is aborted. */
  async watch<T>(
    startTs: bigint,
    found: TransactionCore[],
    signal: AbortSignal,
    callback: () => Promise<T>,
  ): Promise<T> {
    const mark = String(startTs);
    this.#watched.set(mark, { startTs, found });
    const unwatch = (): void => void this.#watched.delete(mark);
    signal.addEventListener('abort', unwatch, { once: true });
    try {
      return await runMarked(mark, callback);
    } finally {
      unwatch();
    }
  }

  /** Reports a commit, from the call that made it. */
  committed(core: TransactionCore): void {
    if (this.#watched.size === 0 || core.buffer.count === 0) return;
    const [oldest] = this.#watched.values();
    if (oldest === undefined || core.startTs <= oldest.startTs) return;
    for (const mark of awaitingMarks()) {
      const found = this.#watched.get(mark)?.found;
      if (found !== undefined && found.length < maxCommits) found.push(core);
    }
  }
}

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
