import { addAbortListener, awaitingMarks, runMarked } from '@tikv-client/runtime';

/** The number of nested commits that are kept for one run of a callback. */
const maxCommits = 1000;

/**
 * Finds the transactions that a `runTransaction` callback commits while it runs. Timing alone cannot distinguish them
 * from other requests of the same process, so a commit counts only if the callback is awaiting it.
 */
export class NestedCommits<Commit> {
  readonly #watched = new Map<string, Commit[]>();

  /** The mark of the callback that has been running for the longest time. */
  get oldest(): string | undefined {
    return this.#watched.keys().next().value;
  }

  /** Runs a callback, and adds its nested commits to `found` until it ends or is aborted. */
  watch<T>(mark: string, found: Commit[], signal: AbortSignal, callback: () => T | Promise<T>): Promise<T> {
    this.#watched.set(mark, found);
    const unwatch = (): void => void this.#watched.delete(mark);
    addAbortListener(signal, unwatch);
    return runMarked(mark, async () => callback()).finally(unwatch);
  }

  /** Reports a successful commit, from the call that made it. */
  committed(commit: Commit): void {
    if (this.#watched.size === 0) return;
    for (const mark of awaitingMarks()) {
      const found = this.#watched.get(mark);
      if (found !== undefined && found.length < maxCommits) found.push(commit);
    }
  }
}
