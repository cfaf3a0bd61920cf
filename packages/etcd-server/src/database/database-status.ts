import { crc32c } from '../store/mvcc/crc32c.js';
import { readRecordHead } from '../store/mvcc/record.js';
import { decodeRevisionKey } from '../store/mvcc/revision.js';
import { keyToString } from '../store/key-string.js';
import type { BboltFile } from './bbolt-file.js';

/** The fields that `etcdutl snapshot status` prints. */
export interface DatabaseStatus {
  /** The CRC-32C of all bucket names, keys and values. */
  readonly hash: number;
  /** The revision of the newest record, or 0 if there is none. */
  readonly revision: number;
  /** The number of live keys. */
  readonly totalKey: number;
  /** The size in bytes, without the trailing checksum. */
  readonly totalSize: number;
  /** The storage version, such as `3.7.0`. Empty for data from before etcd 3.6. */
  readonly version: string;
}

/** Computes the status in one pass over the file. */
export async function readStatus(file: BboltFile): Promise<DatabaseStatus> {
  const keys = new Set<string>();
  let hash = 0;
  let revision = 0;
  let version = '';
  for await (const { name, pairs } of file.buckets()) {
    hash = crc32c(Buffer.from(name), hash);
    for await (const page of pairs()) {
      for (const { key, value } of page) {
        hash = crc32c(value, crc32c(key, hash));
        if (name === 'meta' && key.toString() === 'storageVersion') version = value.toString();
        if (name !== 'key') continue;
        const { main, tombstone } = decodeRevisionKey(key);
        revision = main;
        // A revision bump leaves a record without a key, which is counted as a key too.
        const written = value.length === 0 ? '' : keyToString(readRecordHead(value).key);
        if (tombstone) keys.delete(written);
        else keys.add(written);
      }
    }
  }
  return { hash, revision, totalKey: keys.size, totalSize: file.size, version };
}
