import type { Entry, HardState } from '@tikv-client/raft';
import type { LogBatch, LogPosition } from './log-record.js';

/** The result of replaying a write-ahead log. */
export class RecoveredLog {
  /** The position before the first entry. Undefined if the segment that recorded it has been removed. */
  base: LogPosition | undefined;
  entries: Entry[] = [];
  hardState: HardState = { term: 0n, vote: 0n, commit: 0n };
  readonly #fromIndex: bigint;

  /**
   * Entries before `fromIndex` are dropped as they are replayed, except for the log's last one. The oldest segment
   * can hold a million of them, which would not fit in a small heap.
   */
  constructor(fromIndex = 0n) {
    this.#fromIndex = fromIndex;
  }

  /** Where the log ends. Undefined if no segment has an entry or a base. */
  get last(): LogPosition | undefined {
    return this.entries.at(-1) ?? this.base;
  }

  /** Whether the log ends at this position. */
  endsAt({ index, term }: LogPosition): boolean {
    const { last } = this;
    return last?.index === index && last.term === term;
  }

  /** Replays a batch. Returns false if its entries would leave a gap. */
  replay({ installed, entries, hardState }: LogBatch): boolean {
    if (installed !== undefined) {
      this.base = installed;
      this.entries = [];
    }
    const [first] = entries;
    if (first !== undefined) {
      const start = this.entries[0]?.index ?? (this.base === undefined ? first.index : this.base.index + 1n);
      const keep = Number(first.index - start);
      if (keep > this.entries.length) return false;
      // A batch can overwrite entries from before the oldest segment. The log then starts with that batch.
      this.entries.length = Math.max(keep, 0);
      for (const entry of entries) this.entries.push(entry);
      const covered = Math.min(Number(this.#fromIndex - this.entries[0]!.index), this.entries.length - 1);
      if (covered > 0) this.entries.splice(0, covered);
    }
    if (hardState !== undefined) this.hardState = hardState;
    return true;
  }

  /**
   * Returns the entries that follow a snapshot. There are none if the log ends before the snapshot or conflicts with
   * it. Returns undefined if there is a gap between the two.
   */
  after(snapshot: LogPosition): readonly Entry[] | undefined {
    const { base, entries } = this;
    const [first] = entries;
    if (first === undefined) return base === undefined || base.index <= snapshot.index ? [] : undefined;
    if (first.index > snapshot.index + 1n) return undefined;
    const position = Number(snapshot.index - first.index);
    // The entry at a snapshot's index is never released, so its segment was lost.
    if (position < 0 && base === undefined) return undefined;
    const term = position >= 0 ? entries[position]?.term : base?.term;
    return term === snapshot.term ? entries.slice(position + 1) : [];
  }
}
