import { compareBytes } from '@tikv-client/codec';
import { WriteBatch } from '@tikv-client/engine';
import type { EngineRange } from '@tikv-client/engine';
import { isVersionKey, MvccKey, versionOwner, versionTs } from '../mvcc/mvcc-key.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { decodeWriteRecord, isWriteRecord } from '../mvcc/write-record.js';
import type { WriteRecord } from '../mvcc/write-record.js';

/** One step of the garbage collection of a range. */
export interface GcStep {
  readonly batch: WriteBatch;
  /** Records that the batch removes. */
  readonly removed: number;
  /** The encoded key at which to continue once the batch is applied, or `undefined` if the range is complete. */
  readonly next: Uint8Array | undefined;
}

/**
 * Removes the versions that no read at or above the safe point needs. For each key it keeps all records above the safe
 * point. At or below the safe point, it keeps only the newest put or delete, and only if that is a put. A delete is
 * removed after all the versions that it hides.
 *
 * One step examines about `limit` records and removes about as many. Data that is not a write record is left alone.
 * Locks are not checked, so the locks of transactions below the safe point must already be resolved.
 */
export function gc({ reader }: MvccView, range: EngineRange, safePoint: bigint, limit: number): GcStep {
  const batch = new WriteBatch();
  let removed = 0;
  let seen = 0;
  let next: Uint8Array | undefined;
  let key: KeyCollector | undefined;
  reader.iterate({ ...range, family: 'write' }, (at, bytes) => {
    // Raw commands can write to this family too.
    if (!isVersionKey(at) || !isWriteRecord(bytes)) return true;
    const encoded = versionOwner(at);
    if (key === undefined || compareBytes(key.encoded, encoded) !== 0) {
      removed += key?.finish() ?? 0;
      key = new KeyCollector(encoded, batch);
      if (seen >= limit || removed >= limit) {
        next = encoded;
        return false;
      }
    }
    seen += 1;
    if (versionTs(at) > safePoint) return true;
    if (removed >= limit) {
      next = encoded;
      return false;
    }
    removed += key.collect(at, decodeWriteRecord(bytes));
    return true;
  });
  if (next === undefined) removed += key?.finish() ?? 0;
  return { batch, removed, next };
}

/** Garbage-collects one key's records at or below the safe point. They must be passed newest first. */
class KeyCollector {
  readonly encoded: Uint8Array;
  readonly #batch: WriteBatch;
  #isHidden = false;
  #newestDelete: Uint8Array | undefined;

  constructor(encoded: Uint8Array, batch: WriteBatch) {
    this.encoded = encoded;
    this.#batch = batch;
  }

  /** Returns the number of records removed. */
  collect(at: Uint8Array, record: WriteRecord): number {
    const isData = record.kind === 'put' || record.kind === 'delete';
    const isNewest = isData && !this.#isHidden;
    if (isNewest) {
      this.#isHidden = true;
      if (record.kind === 'delete') this.#newestDelete = at;
      return 0;
    }
    this.#batch.delete(at, 'write');
    if (record.kind === 'put' && record.shortValue === undefined) {
      this.#batch.delete(new MvccKey(this.encoded, this.encoded).version(record.startTs), 'default');
    }
    return 1;
  }

  /** Removes the newest delete, once all the older versions that it hides are gone. */
  finish(): number {
    if (this.#newestDelete === undefined) return 0;
    this.#batch.delete(this.#newestDelete, 'write');
    return 1;
  }
}
