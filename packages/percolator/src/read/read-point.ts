import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '../mvcc/key-errors.js';
import { versionTs } from '../mvcc/mvcc-key.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader } from '../mvcc/mvcc-reader.js';
import { classifyLock, lockError } from '../mvcc/read-conflict.js';
import type { ReadScope } from '../mvcc/read-conflict.js';
import { maxTs } from '../mvcc/uint64.js';

export interface PointRead {
  readonly error?: kvrpcpb.KeyError | undefined;
  /** Undefined if the key has no value, or on an error. */
  readonly value?: Uint8Array | undefined;
  /** The engine key of the version, or undefined if the value came from a lock. */
  readonly versionKey?: Uint8Array | undefined;
}

const absent: PointRead = {};

/** Reads one key at the timestamp and isolation level in `scope`. */
export function readPoint(reader: MvccReader, key: MvccKey, scope: ReadScope): PointRead {
  const { isolation, version } = scope;
  if (isolation !== kvrpcpb.IsolationLevel.RC) {
    const lock = reader.storedLock(key);
    if (lock !== undefined) {
      const verdict = classifyLock(lock, key.raw, scope);
      if (verdict === 'blocks') return { error: lockError(lock, key.raw, scope) };
      if (verdict === 'readThrough') return lock.kind === 'put' ? { value: reader.valueOf(key, lock) } : absent;
    }
  }
  if (isolation === kvrpcpb.IsolationLevel.RCCheckTS && version !== maxTs) {
    const newest = reader.newestWrite(key);
    if (newest !== undefined && newest.commitTs > version) {
      return { error: newerVersionError(key.version(newest.commitTs), version) };
    }
  }
  return reader.versionedValue(key, version) ?? absent;
}

/**
 * The error of an `RCCheckTS` read that found a newer record. Like TiKV, it reports the encoded key with its timestamp.
 */
export function newerVersionError(versionKey: Uint8Array, version: bigint): kvrpcpb.KeyError {
  return keyErrors.conflict({
    startTs: version,
    conflictTs: 0n,
    conflictCommitTs: versionTs(versionKey),
    key: versionKey,
    primary: new Uint8Array(0),
    reason: 'RcCheckTs',
  });
}
