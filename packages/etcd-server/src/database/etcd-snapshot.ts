import type { StoreSnapshot } from '../store/served-store.js';
import { decodeRevisionKey, revisionKey } from '../store/mvcc/revision.js';
import type { StoredPair } from '../store/store-snapshot.js';
import { decodeStatus, statusKey } from '../store/store-storage.js';
import type { StoreStatus } from '../store/store-storage.js';
import { BboltWriter, pageBytes } from './bbolt-writer.js';
import type { DatabaseEnd } from './bbolt-writer.js';

/** The buckets that etcd expects. The membership buckets stay empty, because a restore fills them. */
const buckets = 'alarm auth authRoles authUsers cluster key lease members members_removed meta'.split(' ');
const noBytes = new Uint8Array();
/**
 * The storage version that a file declares. etcd does not start on a version above its own, and 3.7 stores the same data
 * as 3.6. etcd 3.5 ignores the field.
 */
const storageVersion = '3.6.0';

/**
 * Serializes the store as an etcd database, so that `etcdutl` can inspect and restore a backup. Call `size` before
 * `chunks`. `size` makes a full pass over the data, because the meta pages at the start of the file point to its last
 * page.
 */
export class EtcdSnapshot {
  readonly #store: Pick<StoreSnapshot, 'close' | 'pairs'>;
  readonly #term: bigint;
  #end: DatabaseEnd = { root: 0, pages: 0 };

  /** `term` is the Raft term of the data, from which a restore continues. */
  constructor(store: Pick<StoreSnapshot, 'close' | 'pairs'>, term: bigint) {
    this.#store = store;
    this.#term = term;
  }

  async size(): Promise<number> {
    const pages = this.#pages(new BboltWriter({ counts: true }));
    while ((await pages.next()).done !== true);
    return this.#end.pages * pageBytes;
  }

  async *chunks(): AsyncGenerator<Uint8Array> {
    yield BboltWriter.begin(this.#end);
    yield* this.#pages(new BboltWriter());
  }

  close(): void {
    this.#store.close();
  }

  async *#pages(writer: BboltWriter): AsyncGenerator<Uint8Array> {
    const alarms: Uint8Array[] = [];
    let full: Uint8Array[] = [];
    const add = (bucket: string, key: Uint8Array, value: Uint8Array): void => {
      const page = writer.add(bucket, key, value);
      if (page !== undefined) full.push(page);
    };
    let newest = 0;
    // The status of an empty store.
    let status: StoreStatus = { appliedIndex: 0n, revision: 1, compactRevision: -1 };
    for await (const pairs of this.#store.pairs()) {
      for (const pair of pairs) {
        const { family, key, value } = pair;
        if (family === 'key') {
          newest = decodeRevisionKey(key).main;
          add('key', key, value);
        } else if (family === 'lease') add('lease', key, leaseOf(pair));
        else if (family === 'auth') addAuth(pair, add);
        else if (family === 'alarm') alarms.push(value);
        else if (statusKey.equals(key)) status = decodeStatus(value) ?? status;
      }
      yield* full;
      full = [];
    }
    this.#addStatus(status, newest, add);
    // etcd stores an alarm's encoded message as the key.
    for (const alarm of alarms.toSorted((a, b) => Buffer.compare(a, b))) add('alarm', alarm, noBytes);
    const { rest, end } = writer.end(buckets);
    this.#end = end;
    yield* full;
    yield* rest;
  }

  #addStatus({ appliedIndex, revision, compactRevision }: StoreStatus, newest: number, add: Add): void {
    // `etcdutl` derives the revision from the last record. After a compaction or bump that record is too old, so add a
    // tombstone without a key.
    if (revision > Math.max(newest, 1)) add('key', revisionKey(revision, 0, true), noBytes);
    add('meta', Buffer.from('consistent_index'), bigEndian(appliedIndex));
    // Mark the compaction as scheduled, not finished. Compacted records may remain, and etcd then removes them at
    // startup.
    if (compactRevision > 0) add('meta', Buffer.from('scheduledCompactRev'), revisionKey(compactRevision, 0, false));
    add('meta', Buffer.from('storageVersion'), Buffer.from(storageVersion));
    add('meta', Buffer.from('term'), bigEndian(this.#term));
  }
}

type Add = (bucket: string, key: Uint8Array, value: Uint8Array) => void;

function bigEndian(number: bigint): Uint8Array {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(number);
  return bytes;
}

/** The first letter of the key distinguishes roles, users and the authentication state. */
function addAuth({ key, value }: StoredPair, add: Add): void {
  const kind = String.fromCharCode(key[0]!);
  if (kind === 'r') add('authRoles', key.subarray(1), value);
  else if (kind === 'u') add('authUsers', key.subarray(1), value);
  else {
    add('auth', Buffer.from('authEnabled'), value.subarray(8, 9));
    add('auth', Buffer.from('authRevision'), value.subarray(0, 8));
  }
}

/** Encodes a `leasepb.Lease`: ID, TTL and remaining TTL. */
function leaseOf({ key, value }: StoredPair): Uint8Array {
  const fields = [key, value.subarray(0, 8), value.subarray(8, 16)];
  return Buffer.concat(fields.map((field, index) => varintField(index + 1, Buffer.from(field).readBigUInt64BE())));
}

function varintField(field: number, value: bigint): Uint8Array {
  const bytes = [field << 3];
  let rest = value;
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  bytes.push(Number(rest));
  return Uint8Array.from(bytes);
}
