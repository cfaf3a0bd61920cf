import type { Awaitable } from '@tikv-client/engine';
import { keyFromString, keyToString } from '../key-string.js';
import type { KeyString } from '../key-string.js';
import type { LeaseTable } from '../lease/lease-table.js';
import { Refusal } from '../etcd-errors.js';
import type { KeyIndex } from './key-index.js';
import { encodeRecord, encodeTombstone } from './record.js';
import type { RecordStore } from './record-store.js';

/** One change of one key, as delivered to watchers. */
export interface Change {
  readonly key: KeyString;
  readonly main: number;
  readonly sub: number;
  readonly deleted: boolean;
  /** The main revision of the put that created the key, or 0 for a delete. */
  readonly created: number;
  /** The encoded `mvccpb.KeyValue`, as it is stored. For a delete it holds only the key. */
  readonly record: Uint8Array;
}

/** The number of keys deleted per event-loop iteration, which is about 10 ms of work. */
const deletesPerTurn = 2_000;

/** The MVCC store: all keys with their revisions. */
export class KeyValueStore {
  readonly index: KeyIndex;
  readonly records: RecordStore;
  readonly leases: LeaseTable;
  /** The current revision. An empty store is at 1. */
  revision = 1;
  /** The revision of the last compaction, or −1. Reads below it are rejected. */
  compactRevision = -1;

  constructor(index: KeyIndex, records: RecordStore, leases: LeaseTable) {
    this.index = index;
    this.records = records;
    this.leases = leases;
  }

  /**
   * Returns the revision at which to serve a read: `requested` if it is positive, and otherwise `current`.
   * @throws Refusal `future-revision` or `compacted`
   */
  readRevision(requested: bigint, current = this.revision): number {
    return readRevision(requested, current, this.compactRevision);
  }

  begin(): WriteTxn {
    return new WriteTxn(this);
  }
}

/** Like `KeyValueStore.readRevision`, for any store. */
export function readRevision(requested: bigint, current: number, compactRevision: number): number {
  if (requested > BigInt(current)) throw new Refusal('future-revision');
  const revision = requested <= 0n ? current : Number(requested);
  if (revision < compactRevision) throw new Refusal('compacted');
  return revision;
}

/** The changes of one write. They share one new revision, and later reads inside the write see earlier changes. */
export class WriteTxn {
  readonly #store: KeyValueStore;
  readonly #next: number;
  readonly changes: Change[] = [];

  constructor(store: KeyValueStore) {
    this.#store = store;
    this.#next = store.revision + 1;
  }

  /** The revision that reads inside this write see, and that its response header reports. */
  get revision(): number {
    return this.changes.length === 0 ? this.#next - 1 : this.#next;
  }

  /** Writes a key and returns the new revision. A non-zero lease must exist. */
  put(keyBytes: Uint8Array, value: Uint8Array, lease: bigint): number {
    const { index, records, leases } = this.#store;
    const key = keyToString(keyBytes);
    const [main, sub] = [this.#next, this.changes.length];
    index.append(key, (current) => {
      const created = current?.created ?? main;
      const version = (current?.version ?? 0) + 1;
      const record = encodeRecord({ key: keyBytes, created, modified: main, version, value, lease });
      this.changes.push({ key, main, sub, deleted: false, created, record });
      return { main, sub, created, version, bytes: record.length };
    });
    const change = this.changes[sub]!;
    records.append(change, change.record, false);
    leases.attach(key, lease);
    return main;
  }

  /**
   * Deletes existing keys in the given order. Large deletes yield to the event loop, so that heartbeats and reads
   * continue. Those reads see the previous revision until `end`.
   */
  deleteInTurns(keys: readonly KeyString[], nextTurn: () => Promise<void>): Awaitable<void> {
    const from = (start: number): Awaitable<void> => {
      const end = Math.min(keys.length, start + deletesPerTurn);
      for (let place = start; place < end; place += 1) this.#delete(keys[place]!);
      return end === keys.length ? undefined : nextTurn().then(() => from(end));
    };
    return from(0);
  }

  /** Commits the changes, if any, as the new revision, and returns them. */
  end(): readonly Change[] {
    if (this.changes.length > 0) this.#store.revision = this.#next;
    this.#store.leases.settle();
    return this.changes;
  }

  #delete(key: KeyString): void {
    const { index, records, leases } = this.#store;
    const [main, sub] = [this.#next, this.changes.length];
    const record = encodeTombstone(keyFromString(key));
    index.append(key, (current) => {
      if (current === undefined) throw new Error('cannot delete a key that does not exist');
      return { main, sub, created: 0, version: 0, bytes: record.length };
    });
    const change = { key, main, sub, deleted: true, created: 0, record };
    records.append(change, record, true);
    leases.detach(key);
    this.changes.push(change);
  }
}
