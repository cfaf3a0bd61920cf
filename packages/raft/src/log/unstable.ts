import { RaftInvariantError } from '../errors.js';
import type { RaftLogger } from '../logger.js';
import type { Entry, Snapshot } from '../raftpb/messages.js';

/**
 * The tail of the log that is not known to be in storage: new entries, and possibly a snapshot before them. Once handed
 * to storage they are "in progress", and stay readable here until the write is confirmed.
 */
export class Unstable {
  snapshot: Snapshot | undefined;
  snapshotInProgress = false;
  entries: Entry[] = [];
  /** The index of `entries[0]`; storage may hold entries from here on that are to be overwritten. */
  offset: bigint;
  /** How many of the entries have been handed to storage. */
  inProgress = 0;
  readonly #logger: RaftLogger;

  constructor(offset: bigint, logger: RaftLogger) {
    this.offset = offset;
    this.#logger = logger;
  }

  /** The index of the last entry, or of the snapshot; undefined when there is neither. */
  lastIndex(): bigint | undefined {
    const { length } = this.entries;
    return length > 0 ? this.entries[length - 1]!.index : this.snapshot?.metadata.index;
  }

  term(index: bigint): bigint | undefined {
    if (index < this.offset) {
      const metadata = this.snapshot?.metadata;
      return metadata?.index === index ? metadata.term : undefined;
    }
    return this.entries.length === 0 ? undefined : this.entries[Number(index - this.offset)]?.term;
  }

  /** Returns the entries that have not been handed to storage yet. */
  nextEntries(): Entry[] {
    return this.entries.slice(this.inProgress);
  }

  nextSnapshot(): Snapshot | undefined {
    return this.snapshotInProgress ? undefined : this.snapshot;
  }

  acceptInProgress(): void {
    this.inProgress = this.entries.length;
    if (this.snapshot !== undefined) this.snapshotInProgress = true;
  }

  /** Drops the entries up to `index`. Call it once they are stored and no write in flight can overwrite them. */
  stableTo(index: bigint, term: bigint): void {
    const present = this.term(index);
    if (present === undefined) {
      this.#logger.info?.(`entry at index ${index} missing from unstable log; ignoring`);
      return;
    }
    if (index < this.offset) {
      this.#logger.info?.(`entry at index ${index} matched unstable snapshot; ignoring`);
      return;
    }
    if (present !== term) {
      // The log was replaced while it was being written.
      this.#logger.info?.(
        `entry at (index,term)=(${index},${term}) mismatched with entry at (${index},${present}) in unstable log; ignoring`,
      );
      return;
    }
    const count = Number(index - this.offset) + 1;
    this.entries = count === this.entries.length ? [] : this.entries.slice(count);
    this.offset = index + 1n;
    this.inProgress = Math.max(this.inProgress - count, 0);
  }

  stableSnapshotTo(index: bigint): void {
    if (this.snapshot?.metadata.index !== index) return;
    this.snapshot = undefined;
    this.snapshotInProgress = false;
  }

  restore(snapshot: Snapshot): void {
    this.offset = snapshot.metadata.index + 1n;
    this.inProgress = 0;
    this.entries = [];
    this.snapshot = snapshot;
    this.snapshotInProgress = false;
  }

  /**
   * Appends `entries` from position `start`, which must exist, and replaces any existing entries from that index on.
   */
  truncateAndAppend(entries: readonly Entry[], start: number): void {
    const from = entries[start]!.index;
    const at = Number(from - this.offset);
    if (at !== this.entries.length) {
      if (at <= 0) {
        this.#logger.info?.(`replace the unstable entries from index ${from}`);
        this.entries = [];
        this.offset = from;
        this.inProgress = 0;
      } else {
        if (at > this.entries.length) {
          throw new RaftInvariantError(`entry ${from} does not follow the log, which ends at ${this.lastIndex()}`);
        }
        this.#logger.info?.(`truncate the unstable entries before index ${from}`);
        this.entries.length = at;
        this.inProgress = Math.min(this.inProgress, at);
      }
    }
    for (let next = start; next < entries.length; next++) this.entries.push(entries[next]!);
  }
}
