import type { SyncEngineReader } from '@tikv-client/engine';
import { afterKey, isVersionOf, versionOwner } from '../mvcc/mvcc-key.js';
import { maxTs, uint64Size, writeUint64 } from '../mvcc/uint64.js';
import { kindOfRecord } from '../mvcc/write-record.js';

/** Encoded user keys; undefined bounds are open. */
export interface EncodedRange {
  readonly start: Uint8Array | undefined;
  readonly end: Uint8Array | undefined;
}

/** The result of a walk for one user key. */
export interface Found {
  readonly encoded: Uint8Array;
  /**
   * The encoded record of the newest put at or below the walk's version. Undefined if `forbidNewer` is set and the key
   * has a newer record.
   */
  readonly record: Uint8Array | undefined;
  /** The version key of that newer record, if any. */
  readonly newer: Uint8Array | undefined;
}

export interface Walk extends EncodedRange {
  readonly version: bigint;
  readonly reverse: boolean;
  /**
   * Whether a record above `version` is reported in `Found.newer` instead of being skipped, as `RCCheckTS` reads need.
   */
  readonly forbidNewer: boolean;
}

/** After skipping this many consecutive versions of a key one by one, a seek is cheaper. */
const stepsBeforeSeek = 32;

/** TiKV's reverse scan checks only this many of a key's oldest records for `RCCheckTS`, and misses a later conflict. */
const reverseCheckedRecords = 16;

/** Visits the keys of a range that have a value at the version, in the walk's order, until `visit` returns false. */
export function walkVersions(reader: SyncEngineReader, walk: Walk, visit: (found: Found) => boolean): void {
  if (walk.reverse) walkDown(reader, walk, visit);
  else walkUp(reader, walk, visit);
}

function walkUp(reader: SyncEngineReader, walk: Walk, visit: (found: Found) => boolean): void {
  const { end, forbidNewer } = walk;
  const bound = suffixOf(walk.version);
  let from: Uint8Array | undefined = walk.start;
  let more = true;
  while (more) {
    more = false;
    let owner: Uint8Array | undefined;
    let isDecided = false;
    let steps = 0;
    reader.iterate({ start: from, end, family: 'write' }, (at, record) => {
      if (owner === undefined || !isVersionOf(at, owner)) {
        owner = versionOwner(at);
        isDecided = false;
        steps = 0;
      } else if ((steps += 1) > stepsBeforeSeek && (isDecided || !isAtOrBelow(at, bound))) {
        from = isDecided ? afterKey(owner) : Buffer.concat([owner, bound]);
        more = true;
        return false;
      }
      if (isDecided) return true;
      if (!isAtOrBelow(at, bound)) return forbidNewer ? visit({ encoded: owner, record: undefined, newer: at }) : true;
      const kind = kindOfRecord(record);
      isDecided = kind === 'put' || kind === 'delete';
      return kind === 'put' ? visit({ encoded: owner, record, newer: undefined }) : true;
    });
  }
}

/**
 * Walks in reverse. It sees a key's versions oldest first, so a key's result is known only when the next key starts.
 */
function walkDown(reader: SyncEngineReader, walk: Walk, visit: (found: Found) => boolean): void {
  const { start, end, forbidNewer } = walk;
  const bound = suffixOf(walk.version);
  let owner: Uint8Array | undefined;
  let put: Uint8Array | undefined;
  let newer: Uint8Array | undefined;
  let records = 0;
  const closeKey = (): boolean => {
    if (owner === undefined) return true;
    if (newer !== undefined) return visit({ encoded: owner, record: undefined, newer });
    return put === undefined || visit({ encoded: owner, record: put, newer: undefined });
  };
  let stopped = false;
  reader.iterate({ start, end, family: 'write', reverse: true }, (at, record) => {
    if (owner === undefined || !isVersionOf(at, owner)) {
      if (!closeKey()) {
        stopped = true;
        return false;
      }
      owner = versionOwner(at);
      put = undefined;
      newer = undefined;
      records = 0;
    }
    records += 1;
    if (!isAtOrBelow(at, bound)) {
      if (forbidNewer && records <= reverseCheckedRecords) newer ??= at;
      return true;
    }
    const kind = kindOfRecord(record);
    if (kind === 'put') put = record;
    else if (kind === 'delete') put = undefined;
    return true;
  });
  if (!stopped) closeKey();
}

/** A timestamp encoded as the suffix of a version key. Comparing bytes avoids decoding every version. */
function suffixOf(ts: bigint): Uint8Array {
  const suffix = new Uint8Array(uint64Size);
  writeUint64(suffix, 0, ts ^ maxTs);
  return suffix;
}

function isAtOrBelow(versionKey: Uint8Array, suffix: Uint8Array): boolean {
  const offset = versionKey.length - uint64Size;
  for (let i = 0; i < uint64Size; i += 1) {
    const difference = versionKey[offset + i]! - suffix[i]!;
    if (difference !== 0) return difference > 0;
  }
  return true;
}
