import { InvalidArgumentError, checkOptions, withCallerStack } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { EndableIterator, followSignals, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { copyOf, toKey, toKeys } from '../arguments/bytes.js';
import { callOptionNames, readOptionNames, scanOptionNames } from '../arguments/call-options.js';
import type { TxnRange } from '../arguments/range.js';
import { toRange } from '../arguments/range.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import type { MemBuffer } from '../state/membuffer/mem-buffer.js';
import { CoveredRanges } from '../state/membuffer/covered-ranges.js';
import type { ReadPage, ReadSet } from '../state/read-set.js';
import { lateReadError, validateLateRead } from './late-read.js';
import { mergePage } from './merge-page.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import type { ReadComponents } from './components.js';
import type { ScanPage, ScanPlan } from './scan-page.js';
import { fetchPage, firstCursor, isOver } from './scan-page.js';
import type {
  SnapshotIterateOptions,
  SnapshotScanOptions,
  TxnPair,
  TxnReadOptions,
  ValueEntry,
} from './snapshot-options.js';
import type { SnapshotReader } from './snapshot-reader.js';

/** Observes the pages that an iterator's consumer waits for. */
interface PageWaits {
  track(page: Promise<ScanPage>): Promise<ScanPage>;
}

/**
 * Implements the reads of snapshots and transactions, and validates their arguments. A transaction's own writes take
 * precedence over its snapshot.
 */
export class ReadView {
  readonly #components: ReadComponents;
  readonly #reader: SnapshotReader;
  readonly #buffer: MemBuffer | undefined;
  readonly #covered: CoveredRanges | undefined;
  readonly #reads: ReadSet | undefined;

  constructor(components: ReadComponents, reader: SnapshotReader, buffer?: MemBuffer, reads?: ReadSet) {
    this.#reads = reads;
    this.#components = components;
    this.#reader = reader;
    this.#buffer = buffer;
    this.#covered = buffer === undefined ? undefined : new CoveredRanges(buffer);
  }

  get reader(): SnapshotReader {
    return this.#reader;
  }

  get(key: Bytes, options?: TxnReadOptions): Promise<Uint8Array | undefined> {
    try {
      const bytes = toKey(key, 'key', this.#components.settings.maxKeyBytes);
      const limits = this.#limits(options, readOptionNames);
      const reads = this.#readSet(options);
      const written = this.#buffer?.get(bytes)?.value;
      if (written !== undefined) return Promise.resolve(written === tombstone ? undefined : copyOf(written));
      const reading = this.#reader.perCall().get(bytes, limits);
      if (reads === undefined) return reading;
      return reading.then((value) => this.#record(reads, [bytes], [value], limits)?.then(() => value) ?? value);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  async batchGet(keys: readonly Bytes[], options?: TxnReadOptions): Promise<(Uint8Array | undefined)[]> {
    const wanted = toKeys(keys, 'keys', this.#components.settings.maxKeyBytes);
    const limits = this.#limits(options, readOptionNames);
    const reads = this.#readSet(options);
    const buffer = this.#buffer;
    const reader = this.#reader.perCall();
    if (buffer === undefined || (buffer.count === 0 && reads === undefined)) return reader.batchGet(wanted, limits);
    const written = wanted.map((key) => buffer.get(key)?.value);
    const missing = wanted.filter((_, i) => written[i] === undefined);
    const read = missing.length === 0 ? [] : await reader.batchGet(missing, limits);
    if (reads !== undefined) await this.#record(reads, missing, read, limits);
    let position = 0;
    return written.map((value) => {
      if (value !== undefined) return value === tombstone ? undefined : copyOf(value);
      position += 1;
      return read[position - 1];
    });
  }

  /** Adds point reads to the read set, or validates them separately if the commit has already taken it. */
  #record(
    reads: ReadSet,
    keys: readonly Uint8Array[],
    values: readonly (Uint8Array | undefined)[],
    limits: CallLimits,
  ): Promise<void> | undefined {
    if (reads.commit === undefined) {
      keys.forEach((key, at) => reads.addPoint(key, values[at]));
      return undefined;
    }
    // The prewrite covers the keys that the transaction has written since.
    const results = keys.map((key, at) => ({ key, value: values[at] }));
    const uncovered = results.filter(({ key }) => this.#buffer?.get(key)?.value === undefined);
    return validateLateRead(this.#components, reads.commit, uncovered, limits);
  }

  /** Reads only the snapshot, because buffered writes have no commit timestamp. */
  async batchGetWithCommitTs(keys: readonly Bytes[], options?: CallOptions): Promise<(ValueEntry | undefined)[]> {
    const wanted = toKeys(keys, 'keys', this.#components.settings.maxKeyBytes);
    return this.#reader.perCall().batchGetWithCommitTs(wanted, this.#limits(options, callOptionNames));
  }

  /** Reads the first `limit` pairs of a range, or with `reverse` the last ones. */
  async scan(range: TxnRange, options: SnapshotScanOptions | undefined, reverse: boolean): Promise<TxnPair[]> {
    const plan = this.#plan(range, options, reverse);
    const limit = this.#limit(options);
    const limits = this.#limits(options, scanOptionNames);
    const reader = this.#reader.perCall();
    const reads = this.#readSet(options);
    const pairs: TxnPair[] = [];
    let cursor = firstCursor(plan);
    let wanted = limit;
    while (cursor !== undefined && pairs.length < limit) {
      const covered = this.#coveredPage(plan, cursor);
      const page: ScanPage = covered ?? (await fetchPage(this.#components, reader, plan, cursor, wanted, limits));
      const part = partOf(plan, cursor, page);
      const read = covered === undefined ? reads?.addPage(plan, part, page.pairs) : undefined;
      for (const pair of this.#merged(plan, part, page)) {
        if (pairs.push(pair) < limit) continue;
        read?.delivered(pair.key);
        break;
      }
      if (pairs.length < limit) read?.exhausted();
      if (covered === undefined) this.#cover(plan, part, page, read);
      cursor = page.next;
      // If the transaction's deletes hid part of a full page, they may hide more, so the pages grow.
      const more = page.pairs.length < wanted ? 0 : Math.min(2 * wanted, this.#components.settings.scanPagePairs);
      wanted = Math.max(more, limit - pairs.length);
    }
    return pairs;
  }

  /**
   * Lets later scans skip the overwritten start of a page. A skipped range does not enter the read set, so a
   * serializable transaction skips only what is there already.
   */
  #cover({ reverse }: ScanPlan, part: KeyBounds, { pairs }: ScanPage, read: ReadPage | undefined): void {
    const consumed = read?.consumed;
    if (this.#covered === undefined || (this.#reads !== undefined && consumed === undefined)) return;
    const { start, end } = consumed?.bounds ?? part;
    const found = pairs.slice(0, consumed?.entries.length).map(({ key }) => key);
    this.#covered.learn(reverse ? end : start, found, reverse ? start : end, reverse);
  }

  /**
   * Returns an empty page if the transaction has overwritten or deleted all of the snapshot's keys in a range that
   * starts at the cursor. Returns `undefined` if a store must be queried.
   */
  #coveredPage(plan: ScanPlan, cursor: Uint8Array): ScanPage | undefined {
    const next = this.#covered?.pass(cursor, plan.reverse);
    if (next === undefined) return undefined;
    return { pairs: [], next: next.length === 0 || isOver(next, plan) ? undefined : next };
  }

  /**
   * Iterates over a range, fetching one page ahead. `timeoutMs` applies to each page. Leaving the loop cancels the
   * request.
   */
  iterate(
    range: TxnRange,
    options: SnapshotIterateOptions | undefined,
    reverse: boolean,
    waits?: PageWaits,
  ): AsyncIterableIterator<TxnPair> {
    const plan = this.#plan(range, options, reverse);
    // Validate the options now, not in the first iteration.
    this.#limits(options, scanOptionNames);
    const limit: unknown = options?.limit ?? Infinity;
    if (typeof limit !== 'number' || !(limit === Infinity || Number.isInteger(limit)) || limit < 1) {
      throw InvalidArgumentError.of('limit', 'an integer of at least 1', limit);
    }
    const abort = new AbortController();
    const end = (): void => abort.abort(new Error('the iteration has ended'));
    return new EndableIterator(this.#pairs(plan, options, limit, abort, waits, this.#readSet(options)), end);
  }

  async *#pairs(
    plan: ScanPlan,
    options: SnapshotIterateOptions | undefined,
    limit: number,
    abort: AbortController,
    waits: PageWaits | undefined,
    reads: ReadSet | undefined,
  ): AsyncGenerator<TxnPair, void, undefined> {
    let left = limit;
    const fetch = (cursor: Uint8Array): Promise<ScanPage> => {
      const { deadline, signal } = this.#limits(options, scanOptionNames);
      const either = followSignals(signal, abort.signal);
      const pairs = Math.min(left, this.#components.settings.scanPagePairs);
      const reader = this.#reader.perCall();
      const page = fetchPage(this.#components, reader, plan, cursor, pairs, {
        deadline,
        signal: either.signal,
      });
      // This also handles a rejection, which the consumer sees only if it reaches this page.
      page.then(either.release, either.release);
      return page;
    };
    try {
      let cursor = firstCursor(plan);
      let ahead = cursor === undefined ? undefined : fetch(cursor);
      while (cursor !== undefined) {
        const fetching: Promise<ScanPage> = ahead ?? fetch(cursor);
        const page: ScanPage = await withCallerStack(waits?.track(fetching) ?? fetching, options);
        // A page that seems to reach the limit may not, because the transaction's deletes can hide pairs.
        ahead = page.next === undefined || page.pairs.length >= left ? undefined : fetch(page.next);
        const part = partOf(plan, cursor, page);
        const read = reads?.addPage(plan, part, page.pairs);
        for (const pair of this.#merged(plan, part, page)) {
          read?.delivered(pair.key);
          yield pair;
          left -= 1;
          if (left === 0) return;
        }
        // The end of a page is a result too: no further key exists there.
        if (reads?.commit !== undefined) throw lateReadError();
        read?.exhausted();
        cursor = page.next;
      }
    } catch (error) {
      if (!abort.signal.aborted) throw error;
    } finally {
      abort.abort(new Error('the iteration has ended'));
    }
  }

  #merged(plan: ScanPlan, part: KeyBounds, page: ScanPage): Iterable<TxnPair> {
    return this.#buffer === undefined ? page.pairs : mergePage(this.#buffer, part, page.pairs, plan);
  }

  /** The read set that a read with these options enters, if any. */
  #readSet(options: TxnReadOptions | undefined): ReadSet | undefined {
    const validate: unknown = options?.validate ?? true;
    if (typeof validate !== 'boolean') throw InvalidArgumentError.of('validate', 'a boolean', validate);
    return validate ? this.#reads : undefined;
  }

  #plan(range: TxnRange, options: SnapshotIterateOptions | undefined, reverse: boolean): ScanPlan {
    const { start, end } = toRange(range);
    checkOptions(options, scanOptionNames);
    const keyOnly: unknown = options?.keyOnly ?? this.#reader.keyOnly;
    if (typeof keyOnly !== 'boolean') throw new InvalidArgumentError('keyOnly', 'a boolean', typeof keyOnly);
    // This key sorts above every valid key.
    const last =
      reverse && end.length === 0 ? new Uint8Array(this.#components.settings.maxKeyBytes + 1).fill(0xff) : end;
    return { range: { start, end: last }, reverse, keyOnly };
  }

  #limit(options: SnapshotScanOptions | undefined): number {
    const { maxScanLimit } = this.#components.settings;
    const limit: unknown = options?.limit ?? maxScanLimit;
    if (typeof limit !== 'number' || !Number.isInteger(limit) || limit < 1 || limit > maxScanLimit) {
      throw InvalidArgumentError.of('limit', `an integer from 1 to ${maxScanLimit} (txn.maxScanLimit)`, limit);
    }
    return limit;
  }

  #limits(options: CallOptions | undefined, names: ReadonlySet<string>): CallLimits {
    checkOptions(options, names);
    const { clock, settings } = this.#components;
    return resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
  }
}

/** The part of the range that a page spans, gaps included. */
function partOf({ range, reverse }: ScanPlan, cursor: Uint8Array, { next }: ScanPage): KeyBounds {
  return reverse ? { start: next ?? range.start, end: cursor } : { start: cursor, end: next ?? range.end };
}
