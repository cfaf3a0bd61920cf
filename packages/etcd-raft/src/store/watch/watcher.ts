import type { KeyRange } from '../mvcc/key-range.js';
import type { Change } from '../mvcc/key-value-store.js';

/** Heap bytes of a change and of the event that is built from it, in addition to its key and record. */
const changeOverheadBytes = 400;

/** Estimates the memory that changes take on their way to one watcher. */
export function memoryOf(changes: readonly Change[]): number {
  let bytes = 0;
  for (const { key, record } of changes) bytes += changeOverheadBytes + key.length + record.length;
  return bytes;
}

/** Where the events of watchers go: one stream of one client. */
export interface WatchTarget {
  /** True while the client has not taken what it was sent. Its watchers then wait, and read on from history later. */
  readonly isBlocked: boolean;
  /** All changes of each revision together, ascending. `revision` is the store's. */
  sendEvents(watcher: Watcher, changes: readonly Change[], revision: number): void;
  /** The watcher is gone: what it waited for was compacted. */
  sendCompacted(watcher: Watcher, compactRevision: number): void;
  /** The watcher is gone: history could not be read. It may be whole at another member. */
  sendFailure(watcher: Watcher, error: unknown): void;
  /** The watcher has read all of history and is told of changes as they come from now on. */
  caughtUp(watcher: Watcher): void;
}

export interface WatchOptions {
  readonly range: KeyRange;
  /** First revision wanted; 0: everything after now. */
  readonly startRevision: number;
  readonly withoutPuts: boolean;
  readonly withoutDeletes: boolean;
}

/** Somebody who wants the changes of some keys. */
export interface Watcher extends WatchOptions {
  readonly target: WatchTarget;
  /** The next revision it is owed. */
  nextRevision: number;
  isActive: boolean;
  /** Number of the last read of history that included this watcher. */
  lastRead: number;
}
