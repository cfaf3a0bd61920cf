import { encodeBytes } from '@tikv-client/codec';
import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { cdcpb } from '@tikv-client/kvproto';
import { startTsOfDataLock } from '@tikv-client/percolator/internal';

const { PREWRITE, COMMIT, ROLLBACK } = cdcpb.Event_LogType;

/**
 * The locks of a region as TiKV's CDC service knows them: the locks that existed at the first subscription to the
 * region, and the locks of the `PREWRITE` rows produced since.
 *
 * From TiKV 8.5 on, the service ignores the deletion of a lock. A lock that is removed without a commit or rollback
 * record therefore holds the resolved timestamp back until its key is prewritten again, such a record is written, or
 * the region has no subscription left.
 */
export class TrackedLocks {
  /** Start timestamps by encoded key, as a latin1 string. */
  readonly #locks = new Map<string, bigint>();

  /** Reads the locks that already exist when the region gets its first subscription. */
  load(data: SyncEngineReader): void {
    data.iterate({ family: 'lock' }, (key, bytes) => {
      const startTs = startTsOfDataLock(bytes);
      if (startTs !== undefined) this.#locks.set(nameOf(key), startTs);
    });
  }

  apply(rows: readonly cdcpb.Event_Row[]): void {
    for (const { type, key, startTs } of rows) {
      if (type !== PREWRITE && type !== COMMIT && type !== ROLLBACK) continue;
      const name = nameOf(encodeBytes(key));
      if (type === PREWRITE) this.#locks.set(name, startTs);
      else if (this.#locks.get(name) === startTs) this.#locks.delete(name);
    }
  }

  /** The lower of `bound` and the start timestamp of the oldest lock in a range of encoded keys. */
  resolvedTs(range: EngineRange, bound: bigint): bigint {
    const [start, end] = [range.start && nameOf(range.start), range.end && nameOf(range.end)];
    let resolved = bound;
    for (const [name, startTs] of this.#locks) {
      if (startTs < resolved && name >= (start ?? '') && (end === undefined || name < end)) resolved = startTs;
    }
    return resolved;
  }
}

function nameOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}
