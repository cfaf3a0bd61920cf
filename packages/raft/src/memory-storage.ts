import { noBytes } from '@tikv-client/wire';
import { RaftError, RaftInvariantError } from './errors.js';
import { countWithin } from './raftpb/entry-size.js';
import { emptyConfState, emptyHardState } from './raftpb/messages.js';
import { bytes, check, optional, shapes, uint64 } from './raftpb/shapes.js';
import type { ConfState, Entry, HardState, Snapshot } from './raftpb/messages.js';
import type { Storage } from './storage.js';

/** The parts of a `Ready` that must be persisted. */
interface Writes {
  readonly snapshot: Snapshot | undefined;
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
}

/** An in-memory `Storage`. Use it in tests, or as the readable copy of a log that is also written to disk. */
export class MemoryStorage implements Storage {
  #hardState = emptyHardState;
  #snapshot: Snapshot = { data: noBytes, metadata: { confState: emptyConfState, index: 0n, term: 0n } };
  /** The index of the last compacted entry, which precedes the first one. */
  #offset = 0n;
  #offsetTerm = 0n;
  #entries: Entry[] = [];
  #lastIndex = 0n;

  initialState(): { readonly hardState: HardState; readonly confState: ConfState } {
    return { hardState: this.#hardState, confState: this.#snapshot.metadata.confState };
  }

  entries(lo: bigint, hi: bigint, maxBytes: number): Entry[] {
    if (lo <= this.#offset) throw new RaftError('COMPACTED');
    if (hi > this.#lastIndex + 1n) {
      throw new RaftInvariantError(`entries' hi(${hi}) is out of bound lastindex(${this.#lastIndex})`);
    }
    if (this.#entries.length === 0) throw new RaftError('UNAVAILABLE');
    const start = this.#position(lo);
    return this.#entries.slice(start, start + countWithin(this.#entries, start, this.#position(hi), maxBytes));
  }

  term(index: bigint): bigint {
    if (index < this.#offset) throw new RaftError('COMPACTED');
    if (index > this.#lastIndex) throw new RaftError('UNAVAILABLE');
    return index === this.#offset ? this.#offsetTerm : this.#entries[this.#position(index)]!.term;
  }

  firstIndex(): bigint {
    return this.#offset + 1n;
  }

  lastIndex(): bigint {
    return this.#lastIndex;
  }

  snapshot(): Snapshot {
    return this.#snapshot;
  }

  /**
   * Stores everything that a `Ready` has to persist. The snapshot is stored first, because it replaces the log that the
   * entries continue.
   */
  save({ snapshot, hardState, entries }: Writes): void {
    if (snapshot !== undefined) this.applySnapshot(snapshot);
    this.append(entries);
    if (hardState !== undefined) this.setHardState(hardState);
  }

  /** Replaces the stored hard state. */
  setHardState(state: HardState): void {
    check(shapes.hardState, state, 'state');
    this.#hardState = state;
  }

  /** Appends the entries of a `Ready`. They replace any existing entries from their first index on. */
  append(entries: readonly Entry[]): void {
    check(shapes.entries, entries, 'entries');
    const last = entries.at(-1);
    if (last === undefined || last.index <= this.#offset) return;
    const missing = entries[0]!.index - this.#lastIndex - 1n;
    if (missing > 0n) {
      throw new RaftInvariantError(`missing log entry [last: ${this.#lastIndex}, append at: ${entries[0]!.index}]`);
    }
    const at = this.#position(entries[0]!.index);
    if (at < this.#entries.length) this.#entries.length = Math.max(at, 0);
    for (let from = Math.max(-at, 0); from < entries.length; from++) this.#entries.push(entries[from]!);
    this.#lastIndex = last.index;
  }

  /** Replaces the contents with a snapshot from the leader. @throws RaftError `SNAPSHOT_OUT_OF_DATE` */
  applySnapshot(snapshot: Snapshot): void {
    check(shapes.snapshot, snapshot, 'snapshot');
    const { index, term } = snapshot.metadata;
    const present = this.#snapshot.metadata.index;
    if (present !== 0n && present >= index) throw new RaftError('SNAPSHOT_OUT_OF_DATE');
    this.#snapshot = snapshot;
    this.#entries = [];
    this.#offset = index;
    this.#offsetTerm = term;
    this.#lastIndex = index;
  }

  /**
   * Stores a snapshot for followers that fall behind. It does not shorten the log: call `compact` for that.
   *
   * @param confState the result of the last `applyConfChange`, if there was one since the previous snapshot
   * @param data the application's state after the entry at `index`
   * @throws RaftError `SNAPSHOT_OUT_OF_DATE`
   */
  createSnapshot(index: bigint, confState: ConfState | undefined, data: Uint8Array): Snapshot {
    check(uint64, index, 'index');
    check(optional(shapes.confState), confState, 'confState');
    check(bytes, data, 'data');
    const present = this.#snapshot.metadata;
    if (index <= present.index) throw new RaftError('SNAPSHOT_OUT_OF_DATE');
    if (index > this.#lastIndex) {
      throw new RaftInvariantError(`snapshot ${index} is out of bound lastindex(${this.#lastIndex})`);
    }
    const metadata = { confState: confState ?? present.confState, index, term: this.term(index) };
    this.#snapshot = { data, metadata };
    return this.#snapshot;
  }

  /**
   * Discards the entries up to and including `index`, which must not exceed `status().applied`.
   * @throws RaftError `COMPACTED` if they are already discarded
   */
  compact(index: bigint): void {
    check(uint64, index, 'index');
    if (index <= this.#offset) throw new RaftError('COMPACTED');
    if (index > this.#lastIndex) {
      throw new RaftInvariantError(`compact ${index} is out of bound lastindex(${this.#lastIndex})`);
    }
    const term = this.term(index);
    this.#entries.splice(0, this.#position(index) + 1);
    this.#offset = index;
    this.#offsetTerm = term;
  }

  /** Returns an entry's position in `#entries`. */
  #position(index: bigint): number {
    return Number(index - this.#offset) - 1;
  }
}
