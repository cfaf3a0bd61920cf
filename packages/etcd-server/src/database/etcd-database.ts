import { etcdserverpb } from '@tikv-client/etcd-proto';
import { numberFields } from '@tikv-client/wire';
import { alarmName } from '../store/alarm-table.js';
import { encodeAuthState, entryKey } from '../store/auth/auth-table.js';
import { encodeLease, leaseKey } from '../store/lease/lease-table.js';
import { decodeRevisionKey } from '../store/mvcc/revision.js';
import { snapshotHead, writePairs } from '../store/store-snapshot.js';
import type { StoredPair } from '../store/store-snapshot.js';
import { encodeStatus, statusKey } from '../store/store-storage.js';
import { BboltError, BboltFile } from './bbolt-file.js';
import type { BboltPair, ReadAt } from './bbolt-file.js';
import { readStatus } from './database-status.js';
import type { DatabaseStatus } from './database-status.js';
import type { LogEnd } from './etcd-log.js';

const chunkBytes = 256 * 1024;

/** An etcd database: the file in etcd's data directory, or a snapshot that etcd has sent. */
export class EtcdDatabase {
  readonly #file: BboltFile;
  /** The term of the last applied entry. 0 for data from before etcd 3.5 or our release 0.5, which lack it. */
  readonly term: bigint;
  /** The index of the last applied entry. */
  readonly #index: bigint;

  private constructor(file: BboltFile, term: bigint, index: bigint) {
    this.#file = file;
    this.term = term;
    this.#index = index;
  }

  /** @throws BboltError */
  static async open(read: ReadAt): Promise<EtcdDatabase> {
    const file = await BboltFile.open(read);
    const meta = await allOf(file, 'meta');
    return new EtcdDatabase(file, numberIn(meta.get('term')), numberIn(meta.get('consistent_index')));
  }

  /** @throws BboltError */
  status(): Promise<DatabaseStatus> {
    return readStatus(this.#file);
  }

  /**
   * Returns the number of WAL entries that are missing from the database, as happens when etcd is killed. Returns 0 for
   * data from before etcd 3.5. In a cluster with several members, only entries that are known to be committed count.
   */
  async missingEntries({ committed, newest }: LogEnd): Promise<bigint> {
    if (this.term === 0n) return 0n;
    const isSingleMember = (await allOf(this.#file, 'members')).size === 1;
    const missing = (isSingleMember && newest > committed ? newest : committed) - this.#index;
    return missing > 0n ? missing : 0n;
  }

  /**
   * Converts the database to this store's snapshot format: keys with their history, leases, alarms, users with their
   * passwords, and roles. The membership is omitted.
   * @throws BboltError during iteration
   */
  async *chunks(): AsyncGenerator<Uint8Array> {
    yield snapshotHead;
    let parts: Uint8Array[] = [];
    let bytes = 0;
    for await (const pairs of this.pairs()) {
      const part = writePairs(pairs);
      parts.push(part);
      bytes += part.length;
      if (bytes < chunkBytes) continue;
      yield Buffer.concat(parts);
      parts = [];
      bytes = 0;
    }
    yield Buffer.concat(parts);
  }

  /**
   * Iterates over the same contents as `chunks`, as key-value pairs: the key history in revision order, then leases,
   * alarms and auth data, and last the store's counters (`StoreStatus`).
   */
  async *pairs(): AsyncGenerator<readonly StoredPair[]> {
    // The revision of an empty store.
    let revision = 1;
    // etcd and this store both keep each revision of a key as an encoded `mvccpb.KeyValue`, so it needs no conversion.
    for await (const pairs of this.#file.pairs('key')) {
      for (const { key } of pairs) {
        const main = key.length < 17 ? Infinity : decodeRevisionKey(key).main;
        if (!Number.isSafeInteger(main)) throw new BboltError('a revision in the database is corrupt');
        revision = Math.max(revision, main);
      }
      // `etcdutl snapshot restore --bump-revision` leaves an empty record, which only marks the revision.
      const records = pairs.filter(({ value }) => value.length > 0);
      yield records.map(({ key, value }): StoredPair => ({ family: 'key', key, value }));
    }
    for await (const pairs of this.#file.pairs('lease')) yield pairs.map(leaseOf);
    for await (const pairs of this.#file.pairs('alarm')) yield pairs.map(alarmOf);
    for await (const pairs of this.#file.pairs('authUsers')) {
      yield pairs.map(({ key, value }) => ({ family: 'auth', key: entryKey('u', key.toString()), value }));
    }
    for await (const pairs of this.#file.pairs('authRoles')) {
      yield pairs.map(({ key, value }) => ({ family: 'auth', key: entryKey('r', key.toString()), value }));
    }
    yield [await this.#authState(), await this.#status(revision)];
  }

  async #authState(): Promise<StoredPair> {
    const auth = await allOf(this.#file, 'auth');
    const [revision, enabled] = [auth.get('authRevision'), auth.get('authEnabled')];
    const value = encodeAuthState(Math.max(1, Number(numberIn(revision))), enabled?.[0] === 1);
    return { family: 'auth', key: entryKey('s', ''), value };
  }

  async #status(newest: number): Promise<StoredPair> {
    const meta = await allOf(this.#file, 'meta');
    // An interrupted compaction resumes when the store is opened.
    const compactions = [meta.get('scheduledCompactRev'), meta.get('finishedCompactRev')].filter(Boolean);
    const compactRevision = Math.max(-1, ...compactions.map((written) => Number(numberIn(written))));
    const revision = Math.max(newest, compactRevision);
    return { family: 'meta', key: statusKey, value: encodeStatus({ appliedIndex: 0n, revision, compactRevision }) };
  }
}

/** Reads all of a small bucket with string keys. */
async function allOf(file: BboltFile, bucket: string): Promise<ReadonlyMap<string, Buffer>> {
  const found = new Map<string, Buffer>();
  for await (const pairs of file.pairs(bucket)) for (const { key, value } of pairs) found.set(key.toString(), value);
  return found;
}

/** Reads the first eight bytes as a big-endian integer. A missing value is 0. */
function numberIn(value: Buffer | undefined): bigint {
  if (value === undefined) return 0n;
  if (value.length < 8) throw new BboltError('a number in the database is corrupt');
  return value.readBigUInt64BE(0);
}

/** A lease's fields are its ID, TTL and remaining TTL. */
function leaseOf({ value }: BboltPair): StoredPair {
  const [id = 0n, ttl = 0n, remainingTtl = 0n] = numberFields(value, 3);
  return { family: 'lease', key: leaseKey(id), value: encodeLease({ ttl, remainingTtl }) };
}

/** etcd stores an alarm's encoded message as the key. */
function alarmOf({ key }: BboltPair): StoredPair {
  return { family: 'alarm', key: Buffer.from(alarmName(etcdserverpb.AlarmMember.decode(key))), value: key };
}
