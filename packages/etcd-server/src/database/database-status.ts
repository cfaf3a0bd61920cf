import { crc32c } from '../store/mvcc/crc32c.js';
import { readRecordHead } from '../store/mvcc/record.js';
import { decodeRevisionKey } from '../store/mvcc/revision.js';
import { keyToString } from '../store/key-string.js';
import type { BboltFile } from './bbolt-file.js';

/** What `etcdutl snapshot status` tells of a file. */
export interface DatabaseStatus {
  /** CRC-32C of all that is in it: names of buckets, keys and values. */
  readonly hash: number;
  /** Of the newest record; 0 when there is none. */
  readonly revision: number;
  /** Keys that are there now. */
  readonly totalKey: number;
  /** Bytes, without a checksum behind them. */
  readonly totalSize: number;
  /** Of etcd whose form it has, `3.7.0`; empty for data from before etcd 3.6. */
  readonly version: string;
}

/** Reads all of it once. */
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
        // A revision that was raised has a record without a key, which counts as one.
        const written = value.length === 0 ? '' : keyToString(readRecordHead(value).key);
        if (tombstone) keys.delete(written);
        else keys.add(written);
      }
    }
  }
  return { hash, revision, totalKey: keys.size, totalSize: file.size, version };
}
