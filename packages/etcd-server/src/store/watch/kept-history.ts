import type { ChangeHistory } from './change-history.js';
import type { Watcher } from './watcher.js';

/**
 * The history that a compaction removes, retained for the watchers that were behind. It is closed once none of them
 * needs it.
 */
export class KeptHistory {
  /** The newest revision in it. */
  readonly revision: number;
  readonly #history: ChangeHistory;
  readonly #watchers: Set<Watcher>;
  #isRead = false;

  constructor(history: ChangeHistory, revision: number, watchers: Iterable<Watcher>) {
    this.#history = history;
    this.revision = revision;
    this.#watchers = new Set(watchers);
  }

  isFor(watcher: Watcher): boolean {
    return this.#watchers.has(watcher);
  }

  /** Records that a watcher no longer needs this history. */
  settle(watcher: Watcher): void {
    if (this.#watchers.delete(watcher) && this.#watchers.size === 0 && !this.#isRead) this.#history.close();
  }

  settleAll(): void {
    for (const watcher of this.#watchers) this.settle(watcher);
  }

  /** Reads must not overlap. */
  async read(visit: (history: ChangeHistory) => Promise<void>): Promise<void> {
    this.#isRead = true;
    try {
      await visit(this.#history);
    } finally {
      this.#isRead = false;
      if (this.#watchers.size === 0) this.#history.close();
    }
  }
}
