import type { Change } from '../mvcc/key-value-store.js';
import type { WatcherGroup, Watchers } from './watcher-group.js';
import { memoryOfChange } from './watcher.js';
import type { Watcher } from './watcher.js';

/** The watchers of one key or range, and the changes within it. All these watchers share the `changes` array. */
export interface Match {
  readonly watchers: readonly Watcher[];
  readonly changes: Change[];
  /** The memory of the changes. */
  bytes: number;
}

/** Groups changes by watched range. The work for a change does not depend on how many watchers a range has. */
export class Matches {
  /** The memory of the changes, counted once for each of their watchers. */
  fanOutBytes = 0;
  readonly #group: WatcherGroup;
  readonly #includes: (watcher: Watcher) => boolean;
  readonly #byRange = new Map<Watchers, Match>();

  /** Only the watchers that pass `includes` are matched. New watchers may join `group` between two calls of `add`. */
  constructor(group: WatcherGroup, includes: (watcher: Watcher) => boolean) {
    this.#group = group;
    this.#includes = includes;
  }

  add(change: Change): void {
    this.#group.visit(change.key, (watchers) => {
      const match = this.#byRange.get(watchers) ?? this.#begin(watchers);
      if (match.watchers.length === 0) return;
      const bytes = memoryOfChange(change);
      match.changes.push(change);
      match.bytes += bytes;
      this.fanOutBytes += bytes * match.watchers.length;
    });
  }

  all(): Iterable<Match> {
    return this.#byRange.values();
  }

  #begin(watchers: Watchers): Match {
    const members = watchers instanceof Set ? [...watchers] : [watchers];
    // When a second watcher joins a range, `WatcherGroup` replaces the single watcher with a set whose first element is
    // that watcher. Move any match that is stored under that watcher to the set.
    const match = this.#byRange.get(members[0]!) ?? { watchers: members.filter(this.#includes), changes: [], bytes: 0 };
    this.#byRange.delete(members[0]!);
    this.#byRange.set(watchers, match);
    return match;
  }
}

/** Returns the changes that pass a watcher's start revision and filters. If all do, it returns the same array. */
export function wantedBy(watcher: Watcher, changes: readonly Change[]): readonly Change[] {
  const { nextRevision, withoutPuts, withoutDeletes } = watcher;
  const isWanted = ({ main, deleted }: Change): boolean =>
    main >= nextRevision && !(deleted ? withoutDeletes : withoutPuts);
  const wantsAll = withoutPuts || withoutDeletes ? changes.every(isWanted) : isWanted(changes[0]!);
  return wantsAll ? changes : changes.filter(isWanted);
}
