import { RaftError, RaftInvariantError } from '../errors.js';
import type { RaftLogger } from '../logger.js';
import type { Entry, Snapshot } from '../raftpb/messages.js';
import type { Storage } from '../storage.js';
import { countWithin, entriesSize, entrySize } from '../raftpb/entry-size.js';
import { Unstable } from './unstable.js';

/**
 * The whole log: the stored entries, then the unstable ones, which are not known to be in storage yet. Invariant:
 * `applied <= applying <= committed <= lastIndex()`.
 */
export class RaftLog {
  readonly storage: Storage;
  readonly unstable: Unstable;
  /** The highest index known to be committed. */
  committed: bigint;
  /** The highest index that was handed to the application. */
  applying: bigint;
  /** The highest index that the application has reported as applied. */
  applied: bigint;
  readonly #logger: RaftLogger;
  /** The maximum size of the entries that are handed out but not yet applied. */
  readonly maxApplyingBytes: number;
  #applyingBytes = 0;
  #applyingPaused = false;

  constructor(storage: Storage, logger: RaftLogger, maxApplyingBytes: number) {
    this.storage = storage;
    this.unstable = new Unstable(storage.lastIndex() + 1n, logger);
    this.committed = this.applying = this.applied = storage.firstIndex() - 1n;
    this.#logger = logger;
    this.maxApplyingBytes = maxApplyingBytes;
  }

  firstIndex(): bigint {
    const snapshot = this.unstable.snapshot;
    return snapshot === undefined ? this.storage.firstIndex() : snapshot.metadata.index + 1n;
  }

  lastIndex(): bigint {
    return this.unstable.lastIndex() ?? this.storage.lastIndex();
  }

  lastTerm(): bigint {
    const index = this.lastIndex();
    const term = this.term(index);
    if (term === undefined) throw new RaftInvariantError(`unexpected error when getting the last term at ${index}`);
    return term;
  }

  /** Returns an entry's term, or `undefined` if the entry is compacted or beyond the end of the log. */
  term(index: bigint): bigint | undefined {
    const unstable = this.unstable.term(index);
    if (unstable !== undefined) return unstable;
    // The entry before the first one is gone, but its term is known.
    if (index > this.lastIndex() || index + 1n < this.firstIndex()) return undefined;
    try {
      return this.storage.term(index);
    } catch (error) {
      if (RaftError.is(error, 'COMPACTED') || RaftError.is(error, 'UNAVAILABLE')) return undefined;
      throw error;
    }
  }

  matches(index: bigint, term: bigint): boolean {
    return this.term(index) === term;
  }

  /** Returns whether a log with this last entry is at least as up to date as this one. */
  isUpToDate(lastIndex: bigint, lastTerm: bigint): boolean {
    const ours = this.lastTerm();
    return lastTerm > ours || (lastTerm === ours && lastIndex >= this.lastIndex());
  }

  /** Returns the entries starting at `from` that fit in `maxBytes`, or `undefined` if they are compacted. */
  entries(from: bigint, maxBytes: number): Entry[] | undefined {
    const last = this.lastIndex();
    return from > last ? [] : this.slice(from, last + 1n, maxBytes);
  }

  /**
   * Returns the entries in `[lo, hi)` that fit in `maxBytes`, but at least one. Returns `undefined` if they are
   * compacted.
   */
  slice(lo: bigint, hi: bigint, maxBytes: number): Entry[] | undefined {
    const { unstable } = this;
    this.#checkBounds(lo, hi);
    if (lo < this.firstIndex()) return undefined;
    if (lo === hi) return [];
    if (lo >= unstable.offset) return this.#unstableSlice(lo, hi, maxBytes);

    const cut = hi < unstable.offset ? hi : unstable.offset;
    let entries: Entry[];
    try {
      entries = this.storage.entries(lo, cut, maxBytes);
    } catch (error) {
      if (RaftError.is(error, 'COMPACTED')) return undefined;
      if (RaftError.is(error, 'UNAVAILABLE')) {
        throw new RaftInvariantError(`entries[${lo}:${cut}) is unavailable from storage`);
      }
      throw error;
    }
    if (hi <= unstable.offset || entries.length < Number(cut - lo)) return entries;
    const remaining = maxBytes === Infinity ? Infinity : maxBytes - entriesSize(entries);
    if (remaining <= 0) return entries;
    const more = this.#unstableSlice(unstable.offset, hi, remaining);
    // `#unstableSlice` returns at least one entry, even if it exceeds the limit. Leave such an entry out, because the
    // result already has stored entries.
    if (more.length === 1 && entrySize(more[0]!) > remaining) return entries;
    for (const entry of more) entries.push(entry);
    return entries;
  }

  #unstableSlice(lo: bigint, hi: bigint, maxBytes: number): Entry[] {
    const { entries, offset } = this.unstable;
    const start = Number(lo - offset);
    return entries.slice(start, start + countWithin(entries, start, Number(hi - offset), maxBytes));
  }

  #checkBounds(lo: bigint, hi: bigint): void {
    if (lo > hi) throw new RaftInvariantError(`invalid slice ${lo} > ${hi}`);
    const last = this.lastIndex();
    if (hi > last + 1n && lo >= this.firstIndex()) {
      throw new RaftInvariantError(`slice[${lo},${hi}) out of bound [${this.firstIndex()},${last}]`);
    }
  }

  /**
   * Appends a leader's entries after `(prevIndex, prevTerm)`, truncates conflicting ones, and commits up to `commit`.
   * Returns the index of the last new entry, or `undefined` if the log does not match at `prevIndex`.
   */
  maybeAppend(prevIndex: bigint, prevTerm: bigint, entries: readonly Entry[], commit: bigint): bigint | undefined {
    if (!this.matches(prevIndex, prevTerm)) return undefined;
    const last = entries.at(-1)?.index ?? prevIndex;
    const conflict = this.#findConflict(entries);
    if (conflict !== undefined) {
      const { index } = entries[conflict]!;
      if (index <= this.committed) {
        throw new RaftInvariantError(`entry ${index} conflict with committed entry [committed(${this.committed})]`);
      }
      this.unstable.truncateAndAppend(entries, conflict);
    }
    this.commitTo(commit < last ? commit : last);
    return last;
  }

  /** Returns the position in `entries` of the first entry that is new or conflicts with the log. */
  #findConflict(entries: readonly Entry[]): number | undefined {
    for (let at = 0; at < entries.length; at++) {
      const { index, term } = entries[at]!;
      const present = this.term(index);
      if (present === term) continue;
      if (index <= this.lastIndex()) {
        this.#logger.info?.(
          `found conflict at index ${index} [existing term: ${present ?? 0n}, conflicting term: ${term}]`,
        );
      }
      return at;
    }
    return undefined;
  }

  append(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const before = entries[0]!.index - 1n;
    if (before < this.committed) {
      throw new RaftInvariantError(`after(${before}) is out of range [committed(${this.committed})]`);
    }
    this.unstable.truncateAndAppend(entries, 0);
  }

  /**
   * Returns the highest index up to `index` whose term is at most `term`, which is the last point at which the two logs
   * can match. Terms never decrease in a log, so all higher terms are skipped at once. A returned term of 0 means
   * unknown.
   */
  findConflictByTerm(index: bigint, term: bigint): { readonly index: bigint; readonly term: bigint } {
    for (let at = index; at > 0n; at--) {
      const ours = this.term(at);
      if (ours === undefined) return { index: at, term: 0n };
      if (ours <= term) return { index: at, term: ours };
    }
    return { index: 0n, term: 0n };
  }

  commitTo(index: bigint): void {
    if (index <= this.committed) return;
    const last = this.lastIndex();
    if (last < index) {
      throw new RaftInvariantError(
        `tocommit(${index}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`,
      );
    }
    this.committed = index;
  }

  /** Commits `index` only if it is from the leader's own term. Earlier entries are committed indirectly. */
  maybeCommit(index: bigint, term: bigint): boolean {
    if (index <= this.committed || term === 0n || !this.matches(index, term)) return false;
    this.commitTo(index);
    return true;
  }

  /**
   * Returns the next entries to apply. `allowUnstable` includes committed entries that this node has not stored yet.
   */
  nextCommittedEntries(allowUnstable: boolean): Entry[] {
    if (!this.hasNextCommittedEntries(allowUnstable)) return [];
    const remaining = this.maxApplyingBytes - this.#applyingBytes;
    if (this.maxApplyingBytes !== Infinity && remaining <= 0) {
      throw new RaftInvariantError(
        `applying entry size (${this.maxApplyingBytes}-${this.#applyingBytes})=${remaining} not positive`,
      );
    }
    const lo = this.applying + 1n;
    const entries = this.slice(lo, this.#maxAppliable(allowUnstable) + 1n, remaining);
    if (entries === undefined) {
      throw new RaftInvariantError(
        `unexpected error when getting unapplied entries (${new RaftError('COMPACTED').message})`,
      );
    }
    return entries;
  }

  hasNextCommittedEntries(allowUnstable: boolean): boolean {
    // A pending snapshot must be applied first.
    if (this.#applyingPaused || this.unstable.snapshot !== undefined) return false;
    return this.applying < this.#maxAppliable(allowUnstable);
  }

  #maxAppliable(allowUnstable: boolean): bigint {
    if (allowUnstable || this.committed < this.unstable.offset) return this.committed;
    return this.unstable.offset - 1n;
  }

  acceptApplying(index: bigint, bytes: number, allowUnstable: boolean): void {
    if (this.committed < index) {
      throw new RaftInvariantError(
        `applying(${index}) is out of range [prevApplying(${this.applying}), committed(${this.committed})]`,
      );
    }
    this.applying = index;
    this.#applyingBytes += bytes;
    // If committed entries remain, the next one exceeded the size limit.
    this.#applyingPaused = this.#applyingBytes >= this.maxApplyingBytes || index < this.#maxAppliable(allowUnstable);
  }

  appliedTo(index: bigint, bytes: number): void {
    if (this.committed < index || index < this.applied) {
      throw new RaftInvariantError(
        `applied(${index}) is out of range [prevApplied(${this.applied}), committed(${this.committed})]`,
      );
    }
    this.applied = index;
    if (this.applying < index) this.applying = index;
    this.#applyingBytes = Math.max(this.#applyingBytes - bytes, 0);
    this.#applyingPaused = this.#applyingBytes >= this.maxApplyingBytes;
  }

  snapshot(): Snapshot {
    return this.unstable.snapshot ?? this.storage.snapshot();
  }

  restore(snapshot: Snapshot): void {
    const { index, term } = snapshot.metadata;
    const { offset, inProgress, entries } = this.unstable;
    this.#logger.info?.(
      `log [committed=${this.committed}, applied=${this.applied}, applying=${this.applying}, unstable.offset=${offset}, ` +
        `unstable.offsetInProgress=${offset + BigInt(inProgress)}, len(unstable.Entries)=${entries.length}] ` +
        `starts to restore snapshot [index: ${index}, term: ${term}]`,
    );
    this.committed = index;
    this.unstable.restore(snapshot);
  }
}
