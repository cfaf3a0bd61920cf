import type { KeyString } from '../key-string.js';
import { IntervalTree } from './interval-tree.js';
import type { Watcher } from './watcher.js';

/** The watchers of one key or range. Most have a single watcher, and a set would be larger than the watcher. */
export type Watchers = Watcher | Set<Watcher>;

const aboveAllKeys = '\u0100';

/** A set of watchers, indexed by the keys that they watch. */
export class WatcherGroup {
  readonly #all = new Set<Watcher>();
  readonly #byKey = new Map<KeyString, Watchers>();
  readonly #byRange = new IntervalTree<Watchers>();

  get size(): number {
    return this.#all.size;
  }

  has(watcher: Watcher): boolean {
    return this.#all.has(watcher);
  }

  all(): Iterable<Watcher> {
    return this.#all;
  }

  /** The watcher must not be in the group. */
  add(watcher: Watcher): void {
    this.#all.add(watcher);
    this.#update(watcher, (watchers) => {
      if (watchers === undefined) return watcher;
      return (watchers instanceof Set ? watchers : new Set([watchers])).add(watcher);
    });
  }

  /** Returns false if the watcher was not in the group. */
  delete(watcher: Watcher): boolean {
    if (!this.#all.delete(watcher)) return false;
    this.#update(watcher, (watchers) => {
      if (!(watchers instanceof Set)) return undefined;
      watchers.delete(watcher);
      return watchers.size === 0 ? undefined : watchers;
    });
    return true;
  }

  /** Visits the watchers of each range that contains `key`. `visit` must not change the group. */
  visit(key: KeyString, visit: (watchers: Watchers) => void): void {
    const ofKey = this.#byKey.get(key);
    if (ofKey !== undefined) visit(ofKey);
    this.#byRange.stab(key, visit);
  }

  #update({ range }: Watcher, update: (watchers: Watchers | undefined) => Watchers | undefined): void {
    if (!range.single) return this.#byRange.update(range.start, range.end ?? aboveAllKeys, update);
    const watchers = update(this.#byKey.get(range.start));
    if (watchers === undefined) this.#byKey.delete(range.start);
    else this.#byKey.set(range.start, watchers);
  }
}
