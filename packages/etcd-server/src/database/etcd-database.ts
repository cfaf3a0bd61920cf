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

/** What etcd holds, as its database has it: a file of its data directory, or what it sends as a snapshot. */
export class EtcdDatabase {
  readonly #file: BboltFile;
  /** Of the newest entry that the data comes from; 0 for data from before etcd 3.5, which does not say. */
  readonly term: bigint;
  /** Of the newest entry of etcd's log that is in it. */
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
   * How many entries the log beside it has which are not in it, as an etcd that was killed leaves it; 0 for data from before etcd 3.5, which
   * does not say. What members of several have logged may never have been committed: of theirs only those count that surely were.
   */
  async missingEntries({ committed, newest }: LogEnd): Promise<bigint> {
    if (this.term === 0n) return 0n;
    const isAlone = (await allOf(this.#file, 'members')).size === 1;
    const missing = (isAlone && newest > committed ? newest : committed) - this.#index;
    return missing > 0n ? missing : 0n;
  }

  /**
   * All of it as a snapshot of ours: keys with their history, revisions and leases, alarms, users with their passwords, roles. Who the members
   * are is left out.
   * @throws BboltError, while it is read
   */
  async *chunks(): AsyncGenerator<Uint8Array> {
    yield snapshotHead;
    let gathered: Uint8Array[] = [];
    let bytes = 0;
    for await (const pairs of this.pairs()) {
      const part = writePairs(pairs);
      gathered.push(part);
      bytes += part.length;
      if (bytes < chunkBytes) continue;
      yield Buffer.concat(gathered);
      gathered = [];
      bytes = 0;
    }
    yield Buffer.concat(gathered);
  }

  /** Iterates over the same contents as pairs: the records in revision order, then the other families, and last the status. */
  async *pairs(): AsyncGenerator<readonly StoredPair[]> {
    // What a store has that nothing was written to.
    let revision = 1;
    // Records have the same form on both sides.
    for await (const pairs of this.#file.pairs('key')) {
      for (const { key } of pairs) {
        const main = key.length < 17 ? Infinity : decodeRevisionKey(key).main;
        if (!Number.isSafeInteger(main)) throw new BboltError('a revision in the database is corrupt');
        revision = Math.max(revision, main);
      }
      // `etcdutl snapshot restore --bump-revision` leaves one without a key: it stands for the revision alone.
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
    // A compaction that was broken off goes on when the store is opened.
    const compactions = [meta.get('scheduledCompactRev'), meta.get('finishedCompactRev')].filter(Boolean);
    const compactRevision = Math.max(-1, ...compactions.map((written) => Number(numberIn(written))));
    const revision = Math.max(newest, compactRevision);
    return { family: 'meta', key: statusKey, value: encodeStatus({ appliedIndex: 0n, revision, compactRevision }) };
  }
}

/** A small bucket whose keys are names. */
async function allOf(file: BboltFile, bucket: string): Promise<ReadonlyMap<string, Buffer>> {
  const found = new Map<string, Buffer>();
  for await (const pairs of file.pairs(bucket)) for (const { key, value } of pairs) found.set(key.toString(), value);
  return found;
}

/** The first eight bytes, big-endian; 0 for what is not there. */
function numberIn(value: Buffer | undefined): bigint {
  if (value === undefined) return 0n;
  if (value.length < 8) throw new BboltError('a number in the database is corrupt');
  return value.readBigUInt64BE(0);
}

/** The fields of a lease are id, time to live and what is left of it. */
function leaseOf({ value }: BboltPair): StoredPair {
  const [id = 0n, ttl = 0n, remainingTtl = 0n] = numberFields(value, 3);
  return { family: 'lease', key: leaseKey(id), value: encodeLease({ ttl, remainingTtl }) };
}

/** The key of an alarm is the message. */
function alarmOf({ key }: BboltPair): StoredPair {
  return { family: 'alarm', key: Buffer.from(alarmName(etcdserverpb.AlarmMember.decode(key))), value: key };
}
