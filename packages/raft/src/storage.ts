import type { ConfState, Entry, HardState, Snapshot } from './raftpb/messages.js';

/**
 * The interface through which Raft reads its persisted state. The application writes, and Raft only reads. Every method
 * is synchronous, so keep the uncompacted log, or at least its terms, in memory.
 */
export interface Storage {
  /** Returns the persisted state. It is called once, when the node is created. */
  initialState(): { readonly hardState: HardState; readonly confState: ConfState };
  /**
   * Returns the entries in `[lo, hi)` that fit in `maxBytes` by `entrySize`, but at least one. The caller owns the
   * array.
   * @throws RaftError `COMPACTED` if `lo` is before `firstIndex`, or `UNAVAILABLE` if there are no entries
   */
  entries(lo: bigint, hi: bigint, maxBytes: number): Entry[];
  /**
   * Returns the term of an entry from `firstIndex - 1` to `lastIndex`. The term before the first entry is kept for log
   * matching.
   * @throws RaftError `COMPACTED` or `UNAVAILABLE`
   */
  term(index: bigint): bigint;
  /** Returns the index of the first available entry, or `lastIndex + 1` if there is none. */
  firstIndex(): bigint;
  /** Returns the index of the last entry. */
  lastIndex(): bigint;
  /**
   * Returns the latest snapshot, for a follower whose next entry is compacted. The follower ignores a snapshot whose
   * membership lacks it, so create one after each membership change, or on demand.
   * @throws RaftError `SNAPSHOT_TEMPORARILY_UNAVAILABLE` to make Raft retry later
   */
  snapshot(): Snapshot;
}
