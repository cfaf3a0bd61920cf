import { startsWith } from '@tikv-client/codec';
import { cdcpb } from '@tikv-client/kvproto';
import type { Span } from './range-table.js';
import type { StoredChange } from './stored-change.js';
import { toText } from './stored-change.js';

const { PREWRITE, COMMIT, ROLLBACK, COMMITTED, INITIALIZED } = cdcpb.Event_LogType;
const { PUT, DELETE } = cdcpb.Event_Row_OpType;

/** Where a matcher's changes go. */
export interface ChangeSink {
  /** Changes after this timestamp are not wanted. It must not rise while a matcher is in use. */
  readonly ceiling: bigint;
  add(change: StoredChange): void;
}

/** The rows that one registration (a subscription to one region) wants. */
export interface MatchScope extends Span {
  /** The keyspace prefix of every wanted key. */
  readonly prefix: Uint8Array;
  /** Changes up to this timestamp have been received before. */
  readonly checkpointTs: bigint;
  /** Whether to keep previous values. Stores send them in any case. @default true */
  readonly previous?: boolean;
}

interface Prewrite {
  readonly key: string;
  readonly startTs: bigint;
  readonly value: string;
  readonly previous: string;
  readonly generation: bigint;
  /**
   * Whether the scan and the live stream delivered different values, whose arrival order does not show which is newer.
   */
  readonly isAmbiguous: boolean;
}

/** The commit or rollback of a lock. */
interface Outcome {
  readonly startTs: bigint;
  readonly key: string;
  /** Undefined for a rollback, or for a commit that is already matched. The prewrite then only has to be forgotten. */
  readonly commit: Commit | undefined;
}

interface Commit {
  readonly commitTs: bigint;
  readonly isDelete: boolean;
  /** Empty unless the value is short enough to be stored in the commit record. */
  readonly value: string;
}

/**
 * V8's memory overhead for a prewrite, or for a commit or rollback that is held until the scan ends, including its id
 * and its entry in a `Map`.
 */
const overheadBytes = 384;

/**
 * Turns the CDC rows of one region subscription into changes. A `COMMIT` row lacks long values and the old value, so it
 * is matched with its `PREWRITE` row. Until the `INITIALIZED` row, rows of the store's initial scan are interleaved
 * with live rows, and a prewrite can arrive after its commit or rollback.
 */
export class Matcher {
  readonly #scope: MatchScope;
  readonly #sink: ChangeSink;
  /** By `#idOf`. */
  readonly #prewrites = new Map<string, Prewrite>();
  #held: Outcome[] = [];
  #bytes = 0;
  #isInitialized = false;
  #isIncomplete = false;

  constructor(scope: MatchScope, sink: ChangeSink) {
    this.#scope = scope;
    this.#sink = sink;
  }

  /** The memory that prewrites and held outcomes occupy. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Whether the store has finished its scan. */
  get isInitialized(): boolean {
    return this.#isInitialized;
  }

  /** Whether a commit arrived whose value is unknown. The scan of a new registration delivers it in full. */
  get isIncomplete(): boolean {
    return this.#isIncomplete;
  }

  accept(row: cdcpb.Event_Row): void {
    const { type, startTs, commitTs, opType } = row;
    if (type === INITIALIZED) {
      this.#initialize();
      return;
    }
    // Stores may ignore the range of a registration, and a raw scan includes other keyspaces.
    const { prefix, start, end } = this.#scope;
    if (!startsWith(row.key, prefix)) return;
    const key = toText(row.key, prefix.length);
    if (key < start || (end !== '' && key >= end)) return;
    if (type === ROLLBACK) this.#finish({ startTs, key, commit: undefined });
    if (opType !== PUT && opType !== DELETE) return;
    const isDelete = opType === DELETE;
    if (type === PREWRITE) {
      this.#prewrite(key, row);
    } else if (type === COMMIT) {
      this.#finish({ startTs, key, commit: { commitTs, isDelete, value: toText(row.value) } });
    } else if (type === COMMITTED && this.#wants(commitTs)) {
      const value = isDelete ? undefined : toText(row.value);
      const previous = this.#previousOf(row);
      this.#sink.add({ commitTs, startTs, key, value, previous, expiresAtSeconds: row.expireTsUnixSecs });
    }
  }

  /** Forgets the transactions that can only commit after the sink's ceiling. */
  trim(): void {
    const { ceiling } = this.#sink;
    for (const [id, { startTs }] of this.#prewrites) if (startTs >= ceiling) this.#forget(id);
    for (const outcome of this.#held) if (outcome.startTs >= ceiling) this.#bytes -= outcomeSize(outcome);
    this.#held = this.#held.filter(({ startTs }) => startTs < ceiling);
  }

  /**
   * Yields the prewrites without an outcome whose transactions started at or before `maxTs`. The matcher may accept
   * more rows while the iteration is suspended.
   */
  *openPrewrites(maxTs: bigint): Generator<{ readonly key: string; readonly startTs: bigint }, void> {
    for (const prewrite of this.#prewrites.values()) if (prewrite.startTs <= maxTs) yield prewrite;
  }

  /**
   * The key of a prewrite in `#prewrites`. During the scan, one key can have prewrites of several transactions, so the
   * id includes the start timestamp. After the scan, rows arrive in order and a key has one lock at a time. The id is
   * then the key alone, so that a new prewrite replaces an older one whose rollback the store has not reported.
   */
  #idOf(startTs: bigint, key: string): string {
    return this.#isInitialized ? key : `${startTs.toString(16)}:${key}`;
  }

  #find(id: string, startTs: bigint): Prewrite | undefined {
    const prewrite = this.#prewrites.get(id);
    return prewrite?.startTs === startTs ? prewrite : undefined;
  }

  #wants(commitTs: bigint): boolean {
    return commitTs > this.#scope.checkpointTs && commitTs <= this.#sink.ceiling;
  }

  #previousOf({ oldValue }: cdcpb.Event_Row): string {
    return this.#scope.previous === false ? '' : toText(oldValue);
  }

  #prewrite(key: string, row: cdcpb.Event_Row): void {
    const { startTs, generation } = row;
    if (startTs >= this.#sink.ceiling) return;
    const id = this.#idOf(startTs, key);
    const known = this.#find(id, startTs);
    const value = toText(row.value);
    let isAmbiguous = false;
    if (known !== undefined) {
      if (generation < known.generation) return;
      // An empty value is a real value here, because stores send no row for a lock that is rewritten without its value.
      const conflicts = known.isAmbiguous || known.value !== value;
      isAmbiguous = !this.#isInitialized && generation === known.generation && conflicts;
    }
    const previous = this.#previousOf(row) || (known?.previous ?? '');
    this.#keep(id, { key, startTs, value, previous, generation, isAmbiguous });
  }

  #finish(outcome: Outcome): void {
    const { startTs, key, commit } = outcome;
    const id = this.#idOf(startTs, key);
    const prewrite = this.#find(id, startTs);
    if (this.#isInitialized) {
      if (prewrite !== undefined) this.#forget(id);
      if (commit !== undefined) this.#commit(outcome, commit, prewrite);
    } else if (commit !== undefined && prewrite !== undefined) {
      // Live rows are in order, so the scan cannot bring a newer value and the commit can be matched now. Waiting for
      // the end of a long scan would accumulate prewrite values, which cannot be evicted.
      this.#forget(id);
      this.#commit(outcome, commit, prewrite);
      this.#hold({ startTs, key, commit: undefined });
    } else {
      this.#hold(outcome);
    }
  }

  #hold(outcome: Outcome): void {
    if (outcome.startTs >= this.#sink.ceiling) return;
    this.#held.push(outcome);
    this.#bytes += outcomeSize(outcome);
  }

  #commit({ startTs, key }: Outcome, commit: Commit, prewrite: Prewrite | undefined): void {
    const { commitTs, isDelete } = commit;
    if (!this.#wants(commitTs)) return;
    if (prewrite === undefined || (prewrite.isAmbiguous && !isDelete && commit.value === '')) {
      this.#isIncomplete = true;
      return;
    }
    const value = isDelete ? undefined : commit.value || prewrite.value;
    this.#sink.add({ commitTs, startTs, key, value, previous: prewrite.previous, expiresAtSeconds: 0n });
  }

  #initialize(): void {
    const held = this.#held;
    this.#held = [];
    for (const outcome of held) {
      this.#bytes -= outcomeSize(outcome);
      const prewrite = this.#prewrites.get(this.#idOf(outcome.startTs, outcome.key));
      // Without a prewrite, the scan has delivered the commit as a `COMMITTED` row.
      if (outcome.commit !== undefined && prewrite !== undefined) this.#commit(outcome, outcome.commit, prewrite);
    }
    for (const { startTs, key } of held) this.#forget(this.#idOf(startTs, key));
    this.#isInitialized = true;
    const open = [...this.#prewrites.values()];
    this.#prewrites.clear();
    this.#bytes = 0;
    // From now on a key has one prewrite, so keep the newest. If a dropped prewrite commits after all, its value is
    // missing, and the feed subscribes to the region again.
    for (const prewrite of open) {
      if (prewrite.startTs > (this.#prewrites.get(prewrite.key)?.startTs ?? -1n)) this.#keep(prewrite.key, prewrite);
    }
  }

  #keep(id: string, prewrite: Prewrite): void {
    this.#forget(id);
    this.#prewrites.set(id, prewrite);
    this.#bytes += prewriteSize(prewrite);
  }

  #forget(id: string): void {
    const prewrite = this.#prewrites.get(id);
    if (prewrite === undefined) return;
    this.#prewrites.delete(id);
    this.#bytes -= prewriteSize(prewrite);
  }
}

function prewriteSize({ key, value, previous }: Prewrite): number {
  // During the scan, the id holds a second copy of the key.
  return overheadBytes + 2 * key.length + value.length + previous.length;
}

function outcomeSize({ key, commit }: Outcome): number {
  return overheadBytes + key.length + (commit?.value.length ?? 0);
}
