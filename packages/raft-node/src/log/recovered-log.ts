import type { Entry, HardState } from '@tikv-client/raft';
import type { LogBatch, LogPosition } from './log-record.js';

/** What a log says when it is read from its beginning. */
export class RecoveredLog {
  /** What its first entry follows. Undefined until that is known: the files before were removed. */
  base: LogPosition | undefined;
  entries: Entry[] = [];
  hardState: HardState = { term: 0n, vote: 0n, commit: 0n };

  /** Whether the last entry, or what the log begins after, is the one at a position. */
  endsAt({ index, term }: LogPosition): boolean {
    const last = this.entries.at(-1) ?? this.base;
    return last?.index === index && last.term === term;
  }

  /** Applies a batch as it was written. False when its entries do not follow those before. */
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
      // Entries from before the oldest file can be replaced in it: then it all begins there.
      this.entries.length = Math.max(keep, 0);
      for (const entry of entries) this.entries.push(entry);
    }
    if (hardState !== undefined) this.hardState = hardState;
    return true;
  }

  /**
   * The part of the log that continues a snapshot, which holds what was committed up to its position: nothing if the log ends before it,
   * or has another entry there. Undefined when entries between the two are missing.
   */
  after(snapshot: LogPosition): readonly Entry[] | undefined {
    const { base, entries } = this;
    const [first] = entries;
    if (first === undefined) return base === undefined || base.index <= snapshot.index ? [] : undefined;
    if (first.index > snapshot.index + 1n) return undefined;
    const position = Number(snapshot.index - first.index);
    const term = position >= 0 ? entries[position]?.term : base?.term;
    return term === snapshot.term ? entries.slice(position + 1) : [];
  }
}
