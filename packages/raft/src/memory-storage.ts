import { noBytes } from '@tikv-client/wire';
import { RaftError, RaftInvariantError } from './errors.js';
import { countWithin } from './raftpb/entry-size.js';
import { emptyConfState, emptyHardState } from './raftpb/messages.js';
import { bytes, check, optional, shapes, uint64 } from './raftpb/shapes.js';
import type { ConfState, Entry, HardState, Snapshot } from './raftpb/messages.js';
import type { Storage } from './storage.js';

/** What a `Ready` has for the disk. */
interface Writes {
  readonly snapshot: Snapshot | undefined;
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
}

/** A `Storage` in memory: for tests, and as the readable half of a log that is also written to disk. */
export class MemoryStorage implements Storage {
  #hardState = emptyHardState;
  #snapshot: Snapshot = { data: noBytes, metadata: { confState: emptyConfState, index: 0n, term: 0n } };
  /** Where the log was cut: the entry before the first one. */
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
   * Takes in all that a `Ready` says to write, in the order that loses nothing: a snapshot replaces the log, so the entries that continue
   * it come after it.
   */
  save({ snapshot, hardState, entries }: Writes): void {
    if (snapshot !== undefined) this.applySnapshot(snapshot);
    this.append(entries);
    if (hardState !== undefined) this.setHardState(hardState);
  }

  setHardState(state: HardState): void {
    check(shapes.hardState, state, 'state');
    this.#hardState = state;
  }

  /** Adds entries as a `Ready` gives them: they replace what the log has from the first of them on. */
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

  /**
   * Replaces everything by a snapshot that came from the leader.
   * @throws RaftError `SNAPSHOT_OUT_OF_DATE`
   */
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
   * Keeps `data`, the state of the application after the entry at `index`, for members that fall behind. `confState` is what the
   * last `applyConfChange` gave, if one was applied since the snapshot before. The log stays as it is: see `compact`.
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
   * Forgets the entries up to and including `index`. Raft must know that they are applied: `status().applied`.
   * @throws RaftError `COMPACTED` when they are gone already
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

  /** Where an entry stands in the array. */
  #position(index: bigint): number {
    return Number(index - this.#offset) - 1;
  }
}
