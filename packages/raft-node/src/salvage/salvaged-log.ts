import type { Entry } from '@tikv-client/raft';
import type { LogBatch } from '../log/log-record.js';
import type { WalPart } from './read-wal.js';

/** The result of replaying the readable parts of a WAL. Committed entries stay when a snapshot is installed. */
export class SalvagedLog {
  /** Ascending by index, possibly with gaps. */
  readonly entries: Entry[] = [];
  /** The parts that could not be read. */
  readonly problems: string[] = [];
  commit = 0n;
  term = 0n;
  lastIndex = 0n;
  /** False if a hole may hide entries after `lastIndex`. */
  isEndKnown = true;
  /** The entries that a later leader may have overwritten inside a hole. */
  readonly #doubtful = new Set<Entry>();
  readonly #from: bigint;

  /** Entries before the index `from` are not kept. */
  constructor(from = 0n) {
    this.#from = from;
  }

  add(part: WalPart): void {
    if (part.kind === 'batch') return this.#replay(part.batch);
    if (part.kind === 'segment') {
      // The previous segment was cut between two frames.
      if (part.firstIndex !== this.lastIndex + 1n) this.#doubtUncommitted();
      return this.#endAt(part.firstIndex - 1n);
    }
    this.problems.push(part.problem);
    if (part.kind === 'torn') return;
    this.isEndKnown = false;
    this.#doubtUncommitted();
  }

  /** Whether the WAL proves that one of `entries` is committed. */
  isCommitted(entry: Entry): boolean {
    return entry.index <= this.commit && !this.#doubtful.has(entry);
  }

  #replay({ installed, entries, hardState }: LogBatch): void {
    if (installed !== undefined) {
      this.#endAt(this.commit);
      this.#endAt(installed.index);
      this.commit = installed.index;
    }
    for (const entry of entries) {
      this.#endAt(entry.index - 1n);
      this.#confirm(entry.term);
      if (entry.index >= this.#from) this.entries.push(entry);
      this.lastIndex = entry.index;
    }
    if (hardState === undefined) return;
    this.#confirm(hardState.term);
    if (hardState.commit > this.commit) this.commit = hardState.commit;
  }

  #endAt(index: bigint): void {
    while ((this.entries.at(-1)?.index ?? 0n) > index) this.#doubtful.delete(this.entries.pop()!);
    this.lastIndex = index;
    this.isEndKnown = true;
  }

  #doubtUncommitted(): void {
    const first = this.entries.findLastIndex(({ index }) => index <= this.commit) + 1;
    for (const entry of this.entries.slice(first)) this.#doubtful.add(entry);
  }

  /** The log continues in `term`, whose leader never overwrites its own entries. */
  #confirm(term: bigint): void {
    for (const entry of this.#doubtful) if (entry.term === term) this.#doubtful.delete(entry);
    if (term > this.term) this.term = term;
  }
}
