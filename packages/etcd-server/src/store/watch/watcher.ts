import type { KeyRange } from '../mvcc/key-range.js';
import type { Change } from '../mvcc/key-value-store.js';

/** Heap bytes of a change and of the event that is built from it, in addition to its key and record. */
const changeOverheadBytes = 400;

/** Estimates the memory that changes use while they are being delivered to one watcher. */
export function memoryOf(changes: readonly Change[]): number {
  let bytes = 0;
  for (const change of changes) bytes += memoryOfChange(change);
  return bytes;
}

/** Like `memoryOf`, for one change. */
export function memoryOfChange({ key, record }: Change): number {
  return changeOverheadBytes + key.length + record.length;
}

/** The destination of watchers' events: one stream of one client. */
export interface WatchTarget {
  /** Whether the client's send buffer is full. Its watchers then pause, and later catch up from history. */
  readonly isBlocked: boolean;
  /**
   * Sends the changes of complete revisions, in order. `revision` is the store's current revision. Watchers that want
   * the same changes get the same array. Returns the bytes of any previous values that it has sent with them.
   */
  sendEvents(watcher: Watcher, changes: readonly Change[], revision: number): number | void;
  /** Reports that the watcher was cancelled because its next revision has been compacted. */
  sendCompacted(watcher: Watcher, compactRevision: number): void;
  /**
   * Reports that the watcher was cancelled because history could not be read. Another member may still have that
   * history.
   */
  sendFailure(watcher: Watcher, error: unknown): void;
  /** Reports that the watcher has caught up, and now receives changes as they are applied. */
  caughtUp(watcher: Watcher): void;
}

export interface WatchOptions {
  readonly range: KeyRange;
  /** The first revision to deliver, or 0 for only future changes. */
  readonly startRevision: number;
  readonly withoutPuts: boolean;
  readonly withoutDeletes: boolean;
}

/** A subscription to the changes of a key or range. */
export interface Watcher extends WatchOptions {
  readonly target: WatchTarget;
  /** The next revision to deliver. */
  nextRevision: number;
  isActive: boolean;
  /** Number of the last read of history that included this watcher. */
  lastRead: number;
}
