import type { Change, KeyString } from '@tikv-client/etcd-server/internal';
import { rowCost } from './budget.js';
import type { KeyView } from './key-view.js';

/** Passes the changes of the revisions `from` to `to` to `take`, until that returns false. */
export type ReadChanges = (from: number, to: number, take: (change: Change) => boolean) => Promise<void>;

/** The state before a page. A key has it until its first change in the page. */
export interface PageBase {
  readonly revision: number;
  /** The view that was last opened for it, which all watchers share. */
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

/** The parts of the log that watchers have read last. Watchers that resume one after the other share them. */
export class LogPages {
  /** In order of last use. */
  #pages: LogPage[] = [];
  readonly #origins = new WeakMap<Change, Change | PageBase>();

  /** Like `ReadChanges`. It calls `readLog` for the pages that are not here. */
  async read(from: number, to: number, take: (change: Change) => boolean, readLog: ReadChanges): Promise<void> {
    for (let next = from; next <= to;) {
      const page = this.#find(next) ?? (await this.#load(next, to, readLog));
      this.#keep(page);
      for (const change of page.changes) if (change.main >= next && (change.main > to || !take(change))) return;
      next = page.to + 1;
    }
  }

  /** Returns where the record is that a change replaced, if the change is from `read`. */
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
