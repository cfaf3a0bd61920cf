import { compareBytes, encodeBytes } from '@tikv-client/codec';
import type { SyncEngineReader } from '@tikv-client/engine';
import { kvrpcpb } from '@tikv-client/kvproto';
import { decodeLock, isSharedLocks } from '../mvcc/lock-codec.js';
import type { Lock } from '../mvcc/lock.js';
import { afterKey, MvccKey, rawKeyOf } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { classifyLock, lockError } from '../mvcc/read-conflict.js';
import type { ReadScope } from '../mvcc/read-conflict.js';
import { errorPair } from './get.js';
import { walkVersions } from './range-walk.js';
import type { EncodedRange, Found } from './range-walk.js';
import { newerVersionError } from './read-point.js';
import { readScopeOf } from './read-request.js';

interface LockEntry {
  readonly encoded: Uint8Array;
  readonly key: Uint8Array;
  readonly lock: Lock;
  readonly blocks: boolean;
}

/** Maximum number of versions that are read before the locks in their range are checked. */
const maxChunk = 4096;

/**
 * KvScan. A forward scan reads from `startKey` to before `endKey`, where an empty `endKey` is open. A reverse scan
 * reads from below `startKey` down to and including `endKey`. A blocked key is returned as a pair with only its error,
 * and counts against the limit. Any other error fails the whole request. The caller must clip the range to the region.
 */
export function scan(view: MvccView, request: kvrpcpb.ScanRequest): kvrpcpb.ScanResponse {
  const { reverse, limit, startKey, endKey, sampleStep } = request;
  const { reader } = view;
  const scope = readScopeOf(request);
  const collected = new ScanPairs(new MvccReader(view), scope, request);
  const bound = (key: Uint8Array): Uint8Array | undefined => (key.length === 0 ? undefined : encodeBytes(key));
  let rest: EncodedRange = reverse
    ? { start: bound(endKey), end: encodeBytes(startKey) }
    : { start: bound(startKey), end: bound(endKey) };
  while (collected.pairs.length < limit) {
    const missing = limit - collected.pairs.length;
    const found = findVersions(reader, rest, scope, reverse, Math.min(missing * Math.max(1, sampleStep), maxChunk));
    const { covered, left } = splitAfter(rest, found, reverse);
    const locks = findLocks(reader, covered, scope, reverse, missing);
    const error = collected.add(found.items, locks, reverse);
    if (error !== undefined) return { regionError: undefined, pairs: [errorPair(error)], error };
    if (left === undefined) break;
    rest = left;
  }
  return { regionError: undefined, pairs: collected.pairs, error: undefined };
}

interface FoundVersions {
  readonly items: readonly Found[];
  /** Nothing is left in the range. */
  readonly isAll: boolean;
}

function findVersions(
  reader: SyncEngineReader,
  range: EncodedRange,
  { version, isolation }: ReadScope,
  reverse: boolean,
  maxItems: number,
): FoundVersions {
  const items: Found[] = [];
  let isAll = true;
  const forbidNewer = isolation === kvrpcpb.IsolationLevel.RCCheckTS;
  walkVersions(reader, { ...range, version, reverse, forbidNewer }, (found) => {
    items.push(found);
    isAll = items.length < maxItems && found.newer === undefined;
    return isAll;
  });
  return { items, isAll };
}

/** Splits the range into the part that the found versions cover and the remainder. */
function splitAfter(
  range: EncodedRange,
  { items, isAll }: FoundVersions,
  reverse: boolean,
): { covered: EncodedRange; left: EncodedRange | undefined } {
  const last = items.at(-1)?.encoded;
  if (isAll || last === undefined) return { covered: range, left: undefined };
  if (reverse) return { covered: { start: last, end: range.end }, left: { start: range.start, end: last } };
  const next = afterKey(last);
  return { covered: { start: range.start, end: next }, left: { start: next, end: range.end } };
}

/**
 * Finds the locks that affect the read, in the scan's order. It stops after `maxBlocking` locks that block the read.
 */
function findLocks(
  reader: SyncEngineReader,
  range: EncodedRange,
  scope: ReadScope,
  reverse: boolean,
  maxBlocking: number,
): LockEntry[] {
  const locks: LockEntry[] = [];
  if (scope.isolation === kvrpcpb.IsolationLevel.RC) return locks;
  let blocking = 0;
  reader.iterate({ ...range, family: 'lock', reverse }, (encoded, bytes) => {
    if (isSharedLocks(bytes)) return true;
    const lock = decodeLock(bytes);
    const key = rawKeyOf(encoded);
    const verdict = classifyLock(lock, key, scope);
    if (verdict === 'ignored') return true;
    const blocks = verdict === 'blocks';
    locks.push({ encoded, key, lock, blocks });
    if (blocks) blocking += 1;
    return blocking < maxBlocking;
  });
  return locks;
}

/** Merges versions and locks into the response's pairs. */
class ScanPairs {
  readonly pairs: kvrpcpb.KvPair[] = [];
  readonly #reader: MvccReader;
  readonly #scope: ReadScope;
  readonly #request: kvrpcpb.ScanRequest;
  #rows = 0;

  constructor(reader: MvccReader, scope: ReadScope, request: kvrpcpb.ScanRequest) {
    this.#reader = reader;
    this.#scope = scope;
    this.#request = request;
  }

  /**
   * Both lists are in scan order, and a lock hides its key's version. Returns an error that aborts the scan, if any.
   */
  add(found: readonly Found[], locks: readonly LockEntry[], reverse: boolean): kvrpcpb.KeyError | undefined {
    let at = 0;
    for (const item of found) {
      for (; at < locks.length; at += 1) {
        const order = compareBytes(locks[at]!.encoded, item.encoded) * (reverse ? -1 : 1);
        if (order >= 0) break;
        const error = this.#addLock(locks[at]!);
        if (error !== undefined || this.#isFull) return error;
      }
      const lock = locks[at];
      if (lock !== undefined && compareBytes(lock.encoded, item.encoded) === 0) continue;
      if (item.newer !== undefined) return newerVersionError(item.newer, this.#scope.version);
      this.#addVersion(item);
      if (this.#isFull) return undefined;
    }
    for (; at < locks.length && !this.#isFull; at += 1) {
      const error = this.#addLock(locks[at]!);
      if (error !== undefined) return error;
    }
    return undefined;
  }

  #addVersion({ encoded, record }: Found): void {
    if (!this.#isSampled()) return;
    const key = new MvccKey(rawKeyOf(encoded), encoded);
    const value = this.#request.keyOnly ? new Uint8Array(0) : this.#reader.valueOfRecord(key, record!);
    this.#addPair(key.raw, value);
  }

  #addLock({ encoded, key, lock, blocks }: LockEntry): kvrpcpb.KeyError | undefined {
    if (blocks) {
      const error = lockError(lock, key, this.#scope);
      if (error.locked === undefined) return error;
      this.pairs.push(errorPair(error));
    } else if (lock.kind === 'put' && this.#isSampled()) {
      const value = this.#request.keyOnly ? new Uint8Array(0) : this.#reader.valueOf(new MvccKey(key, encoded), lock);
      this.#addPair(key, value);
    }
    return undefined;
  }

  #addPair(key: Uint8Array, value: Uint8Array): void {
    this.pairs.push({ error: undefined, key, value, commitTs: 0n });
  }

  /** Counts a visible row, and returns whether `sampleStep` selects it. */
  #isSampled(): boolean {
    const { sampleStep } = this.#request;
    this.#rows += 1;
    return sampleStep === 0 || (this.#rows - 1) % sampleStep === 0;
  }

  get #isFull(): boolean {
    return this.pairs.length >= this.#request.limit;
  }
}
