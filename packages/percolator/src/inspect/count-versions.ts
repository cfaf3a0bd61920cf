import { compareBytes } from '@tikv-client/codec';
import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { isVersionKey, versionOwner, versionTs } from '../mvcc/mvcc-key.js';
import { isWriteRecord, kindOfRecord } from '../mvcc/write-record.js';

/** Counts of the keys and versions in a range. */
export interface VersionCounts {
  /** Commit timestamps of the oldest and newest record, or 0 if there is none. */
  readonly minTs: bigint;
  readonly maxTs: bigint;
  readonly keys: number;
  readonly puts: number;
  readonly deletes: number;
  /** Records of all kinds. */
  readonly versions: number;
  /** The highest number of versions of one key. */
  readonly mostVersions: number;
}

/** Counts the records of a range of encoded keys. It reads all of them. */
export function countVersions(reader: SyncEngineReader, range: EngineRange): VersionCounts {
  const counts = { minTs: 0n, maxTs: 0n, keys: 0, puts: 0, deletes: 0, versions: 0, mostVersions: 0 };
  let key: Uint8Array | undefined;
  let ofKey = 0;
  reader.iterate({ ...range, family: 'write' }, (at, bytes) => {
    // Raw commands can write to this family too.
    if (!isVersionKey(at) || !isWriteRecord(bytes)) return true;
    const owner = versionOwner(at);
    if (key === undefined || compareBytes(key, owner) !== 0) {
      key = owner;
      ofKey = 0;
      counts.keys += 1;
    }
    ofKey += 1;
    counts.versions += 1;
    counts.mostVersions = Math.max(counts.mostVersions, ofKey);
    const kind = kindOfRecord(bytes);
    if (kind === 'put') counts.puts += 1;
    if (kind === 'delete') counts.deletes += 1;
    const ts = versionTs(at);
    if (counts.minTs === 0n || ts < counts.minTs) counts.minTs = ts;
    if (ts > counts.maxTs) counts.maxTs = ts;
    return true;
  });
  return counts;
}
