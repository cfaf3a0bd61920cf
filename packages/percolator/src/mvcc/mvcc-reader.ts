import type { SyncEngineReader } from '@tikv-client/engine';
import type { Lock, LockRecord } from './lock.js';
import { decodeLock, decodeLockRecord, isSharedLocks } from './lock-codec.js';
import { isVersionOf, versionTs } from './mvcc-key.js';
import type { MvccKey } from './mvcc-key.js';
import type { LegacyRules, LockView, MvccView } from './mvcc-view.js';
import { maxTs } from './uint64.js';
import { decodeWriteRecord, kindOfRecord, longValueKeyOfRecord, shortValueOfRecord } from './write-record.js';
import type { WriteRecord } from './write-record.js';

/** A write record and its commit timestamp. */
export interface VersionedWrite {
  readonly commitTs: bigint;
  readonly record: WriteRecord;
}

/** The outcome of one transaction on one key, according to the write column family. */
export type CommitRecord =
  | { readonly state: 'committed'; readonly commitTs: bigint; readonly record: WriteRecord }
  /** A rollback record, or another transaction's commit record with the overlapped rollback flag. */
  | { readonly state: 'rolledBack' }
  /**
   * `overlapped` is another transaction's record at this transaction's start timestamp, where a rollback record would
   * go.
   */
  | { readonly state: 'none'; readonly overlapped: VersionedWrite | undefined };

const rolledBack: CommitRecord = { state: 'rolledBack' };
const unknown: CommitRecord = { state: 'none', overlapped: undefined };

/** Reads locks, records and values of single keys. */
export class MvccReader {
  readonly legacy: LegacyRules | undefined;
  readonly #reader: SyncEngineReader;
  readonly #memoryLocks: LockView | undefined;

  constructor({ reader, memoryLocks, legacy }: MvccView) {
    this.legacy = legacy;
    this.#reader = reader;
    this.#memoryLocks = memoryLocks;
  }

  /** A key's exclusive lock or shared locks. Includes in-memory locks, which are never shared. */
  lock(key: MvccKey): LockRecord | undefined {
    const inMemory = this.#memoryLocks?.get(key.raw);
    if (inMemory !== undefined) return inMemory;
    const bytes = this.#reader.get(key.encoded, 'lock');
    return bytes === undefined ? undefined : decodeLockRecord(bytes);
  }

  /**
   * A key's persisted exclusive lock. That is all an ordinary read needs, because in-memory (pessimistic) and shared
   * locks never block reads.
   */
  storedLock(key: MvccKey): Lock | undefined {
    const bytes = this.#reader.get(key.encoded, 'lock');
    return bytes === undefined || isSharedLocks(bytes) ? undefined : decodeLock(bytes);
  }

  /** The newest record, of any kind, at or below `ts`. */
  newestWrite(key: MvccKey, ts: bigint = maxTs): VersionedWrite | undefined {
    let newest: VersionedWrite | undefined;
    this.walkWrites(key, ts, (write) => {
      newest = write;
      return false;
    });
    return newest;
  }

  /** Visits the records at or below `ts`, newest first, until `visit` returns false. */
  walkWrites(key: MvccKey, ts: bigint, visit: (write: VersionedWrite) => boolean | void): void {
    // Checking each version's key is cheaper than building an upper bound.
    this.#reader.iterate(
      { start: key.version(ts), family: 'write' },
      (at, bytes) =>
        isVersionOf(at, key.encoded) && visit({ commitTs: versionTs(at), record: decodeWriteRecord(bytes) }),
    );
  }

  /** The newest put or delete at or below `ts`. */
  newestData(key: MvccKey, ts: bigint = maxTs): VersionedWrite | undefined {
    let newest: VersionedWrite | undefined;
    this.walkWrites(key, ts, (write) => {
      if (write.record.kind !== 'put' && write.record.kind !== 'delete') return true;
      newest = write;
      return false;
    });
    return newest;
  }

  /**
   * The outcome of transaction `startTs` on this key. Searches from the newest record down, because pessimistic
   * transactions may commit out of start order.
   */
  commitRecord(key: MvccKey, startTs: bigint): CommitRecord {
    let found = unknown;
    this.walkWrites(key, maxTs, (write) => {
      const { commitTs, record } = write;
      if (record.startTs === startTs) {
        found = record.kind === 'rollback' ? rolledBack : { state: 'committed', commitTs, record };
        return false;
      }
      if (commitTs === startTs) {
        found = record.overlappedRollback ? rolledBack : { state: 'none', overlapped: write };
        return false;
      }
      return commitTs > startTs;
    });
    return found;
  }

  /** The value at `ts`, or undefined if there is none. Ignores locks. */
  value(key: MvccKey, ts: bigint = maxTs): Uint8Array | undefined {
    return this.versionedValue(key, ts)?.value;
  }

  /** The value at `ts` and its version key, which ends in the commit timestamp. */
  versionedValue(key: MvccKey, ts: bigint): { value: Uint8Array; versionKey: Uint8Array } | undefined {
    let found: { value: Uint8Array; versionKey: Uint8Array } | undefined;
    // Like `newestData`, but decodes only what a read needs.
    this.#reader.iterate({ start: key.version(ts), family: 'write' }, (versionKey, bytes) => {
      if (!isVersionOf(versionKey, key.encoded)) return false;
      const kind = kindOfRecord(bytes);
      if (kind === 'put') found = { value: this.valueOfRecord(key, bytes), versionKey };
      return kind === 'lock' || kind === 'rollback';
    });
    return found;
  }

  /** The value of a put, given as its encoded record. */
  valueOfRecord(key: MvccKey, bytes: Uint8Array): Uint8Array {
    return shortValueOfRecord(bytes) ?? this.#longValue(longValueKeyOfRecord(key, bytes));
  }

  /** The value of a put record or of a put lock. */
  valueOf(key: MvccKey, from: { readonly shortValue: Uint8Array | undefined; readonly startTs: bigint }): Uint8Array {
    return from.shortValue ?? this.#longValue(key.version(from.startTs));
  }

  #longValue(at: Uint8Array): Uint8Array {
    const value = this.#reader.get(at, 'default');
    if (value === undefined) throw new Error(`DefaultNotFound: no value at ${Buffer.from(at).toString('hex')}`);
    return value;
  }
}
