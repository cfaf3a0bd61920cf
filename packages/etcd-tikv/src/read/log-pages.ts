import type { Change, KeyString } from '@tikv-client/etcd-server/internal/state';
import { rowCost } from './budget.js';
import type { KeyView } from './key-view.js';

/** Passes the changes of the revisions `from` to `to` to `take`, until that returns false. */
export type ReadChanges = (from: number, to: number, take: (change: Change) => boolean) => Promise<void>;

/**
 * The store's state just before a page (a cached run of revisions from the change log). It holds a key's previous
 * record for the key's first change in the page.
 */
export interface PageBase {
  readonly revision: number;
  /** The view of that state that was last opened. All watchers share it. */
  opened?: { readonly revision: number; readonly view: Promise<KeyView> } | undefined;
}

/** All changes of the revisions `from` to `to`. */
interface LogPage {
  readonly from: number;
  readonly to: number;
  readonly changes: readonly Change[];
  readonly cost: number;
}

const pageCost = 2 * 1024 * 1024;
const maxCost = 16 * 1024 * 1024;
const maxPages = 1024;

/**
 * An LRU cache of the parts of the change log that watchers have read. Watchers that resume one after the other share
 * the cached pages.
 */
export class LogPages {
  /** In order of last use. */
  #pages: LogPage[] = [];
  readonly #origins = new WeakMap<Change, Change | PageBase>();

  /** Like `ReadChanges`. Calls `readLog` for the revisions that are not cached. */
  async read(from: number, to: number, take: (change: Change) => boolean, readLog: ReadChanges): Promise<void> {
    for (let next = from; next <= to;) {
      const page = this.#find(next) ?? (await this.#load(next, to, readLog));
      this.#keep(page);
      for (const change of page.changes) if (change.main >= next && (change.main > to || !take(change))) return;
      next = page.to + 1;
    }
  }

  /**
   * Returns where to find the record that a change replaced: in an earlier change of its page, or in the state before
   * the page. Returns `undefined` for a change that did not come from `read`.
   */
  originOf(change: Change): Change | PageBase | undefined {
    return this.#origins.get(change);
  }

  #find(revision: number): LogPage | undefined {
    return this.#pages.find(({ from, to }) => from <= revision && revision <= to);
  }

  async #load(from: number, newest: number, readLog: ReadChanges): Promise<LogPage> {
    let to = Math.min(newest, ...this.#pages.filter((page) => page.from > from).map((page) => page.from - 1));
    let cost = 0;
    let base: PageBase | undefined;
    const changes: Change[] = [];
    const latest = new Map<KeyString, Change>();
    await readLog(from, to, (change) => {
      const { key, main, record, sub } = change;
      if (sub === 0 && cost >= pageCost) {
        to = main - 1;
        return false;
      }
      base ??= { revision: main - 1 };
      const earlier = latest.get(key);
      this.#origins.set(change, earlier?.main === main ? this.#origins.get(earlier)! : (earlier ?? base));
      latest.set(key, change);
      changes.push(change);
      cost += rowCost(record.length);
      return true;
    });
    return { from, to, changes, cost };
  }

  #keep(page: LogPage): void {
    if (page.cost > maxCost) return;
    this.#pages = [...this.#pages.filter((other) => other !== page), page];
    let cost = this.#pages.reduce((sum, other) => sum + other.cost, 0);
    while (cost > maxCost || this.#pages.length > maxPages) cost -= this.#pages.shift()!.cost;
  }
}
