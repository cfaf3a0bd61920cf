import { decodeEntry } from '@tikv-client/etcd-server/internal/snapshot';
import type { StoredPair, StoreEntry } from '@tikv-client/etcd-server/internal/snapshot';
import {
  encodeRecord,
  encodeTombstone,
  keyToString,
  readRecordFields,
  readRecordHead,
  readRecordValue,
} from '@tikv-client/etcd-server/internal/state';
import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import { largestRequestBytes, leaseName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import { encodeAttachment, encodeLeaseRow } from '../format/lease-row.js';
import type { LeaseRow } from '../format/lease-row.js';
import { encodeLogRows } from '../format/log-row.js';
import { rowCost } from '../read/budget.js';
import type { Row } from '../read/scan-rows.js';
import { tags } from '../state/small-tables.js';
import type { ExternalSort } from './external-sort.js';

/** The contents of a snapshot, with the records in revision order. Each call reads them from the start. */
export type SnapshotPairs = () => AsyncIterable<readonly StoredPair[]>;

/** A TiKV key and its value. */
export type TikvRow = readonly [key: Uint8Array, value: Uint8Array];

/** A record has a few more fields than the largest request that can write it. */
const maxRecordBytes = largestRequestBytes + 1024;
const maxNamedProblems = 10;
const noValue = new Uint8Array(0);

/** Converts a snapshot to the rows of a store. Call `load`, then `check`, and then read the rows. */
export class RestoredRows {
  /** The revision of the snapshot. */
  revision = 1;
  keyCount = 0;
  /** The total size of the live records. */
  bytes = 0;
  /** The number of keys whose lease is not in the snapshot. They are restored without a lease. */
  orphanCount = 0;
  alarmCount = 0;
  readonly #pairs: SnapshotPairs;
  readonly #layout: Layout;
  readonly #records: ExternalSort;
  readonly #leases = new Map<bigint, LeaseRow>();
  readonly #small: TikvRow[] = [];

  /** `records` must be empty. */
  constructor(pairs: SnapshotPairs, layout: Layout, records: ExternalSort) {
    this.#pairs = pairs;
    this.#layout = layout;
    this.#records = records;
  }

  get leaseCount(): number {
    return this.#leases.size;
  }

  /** Reads the snapshot, and sorts its records by key. `onProgress` gets the number of records so far. */
  async load(onProgress: (count: number) => void): Promise<void> {
    let count = 0;
    for await (const pairs of this.#pairs()) {
      const records: Row[] = [];
      for (const entry of pairs.map(decodeEntry)) {
        if (entry.family !== 'key') {
          this.#loadOther(entry);
          continue;
        }
        const { record, tombstone } = entry;
        records.push({ name: keyToString(readRecordHead(record).key), value: tombstone ? noValue : record });
      }
      await this.#records.add(records);
      onProgress((count += records.length));
    }
  }

  /** Counts the live keys. @throws Error that names the keys and leases which exceed the store's limits */
  async check(maxCommandBytes: number, onProgress: (count: number) => void): Promise<void> {
    const { maxKeyBytes } = this.#layout;
    const problems: string[] = [];
    let problemCount = 0;
    const reject = (problem: string): void => {
      if (++problemCount <= maxNamedProblems) problems.push(problem);
    };
    for await (const rows of this.#liveRecords()) {
      for (const row of rows) {
        const { name } = row;
        const { record, lease } = this.#restored(row.value);
        if (name.length > maxKeyBytes) {
          reject(`the key ${quote(name)} has ${name.length} bytes, and the limit is ${maxKeyBytes}`);
        } else if (record.length > maxRecordBytes) {
          reject(`the key ${quote(name)} and its value have ${record.length} bytes, and the limit is 5 MiB`);
        }
        this.keyCount += 1;
        this.bytes += record.length;
        if (record !== row.value) this.orphanCount += 1;
        if (lease === undefined) continue;
        this.#leases.set(lease.id, { ...lease, keyCount: lease.keyCount + 1, keyBytes: lease.keyBytes + name.length });
      }
      onProgress(this.keyCount);
    }
    for (const { id, keyBytes, keyCount } of this.#leases.values()) {
      const cost = rowCost(keyBytes, keyCount);
      if (cost <= maxCommandBytes) continue;
      const lease = `the lease ${id.toString(16).padStart(16, '0')}`;
      reject(`the ${keyCount} keys of ${lease} need ${cost} bytes, and --max-command-bytes is ${maxCommandBytes}`);
    }
    if (problemCount === 0) return;
    if (problemCount > problems.length) problems.push(`and ${problemCount - problems.length} more`);
    throw new Error(["the snapshot exceeds the store's limits, and nothing was written:", ...problems].join('\n  '));
  }

  /**
   * Iterates over the rows of the live keys, leases, users, roles and alarms. `onProgress` gets the number of keys so
   * far.
   */
  async *rows(onProgress: (count: number) => void): AsyncGenerator<readonly TikvRow[]> {
    const layout = this.#layout;
    let count = 0;
    for await (const rows of this.#liveRecords()) {
      yield rows.flatMap(({ name, value }): TikvRow[] => {
        const { record, lease } = this.#restored(value);
        const row: TikvRow = [layout.keys.keyOf(name), record];
        if (lease === undefined) return [row];
        return [row, [layout.attachmentsOf(lease.id).keyOf(name), encodeAttachment(record.length)]];
      });
      onProgress((count += rows.length));
    }
    for (const lease of this.#leases.values())
      yield [[layout.leases.keyOf(leaseName(lease.id)), encodeLeaseRow(lease)]];
    yield this.#small;
  }

  /**
   * Iterates over the log rows of `revision`. The store is compacted at that revision, but a watch may start there. The
   * log has no gaps, so a revision without changes gets the deletion of the empty key, which no watch selects.
   */
  async *logRows(revision: number): AsyncGenerator<readonly TikvRow[]> {
    if (revision === 1) return;
    let sub = 0;
    const rowsOf = (records: readonly Uint8Array[]): TikvRow[] => {
      const changes = records.map((record) => ({ main: revision, sub: sub++, record }));
      // The revision before this one is compacted, so nothing reads at the base timestamp.
      const rows = encodeLogRows({ baseTs: 0n, baseRevision: revision - 1, changes });
      return Array.from(rows, ([name, value]) => [this.#layout.log.keyOf(name), value]);
    };
    if (revision === this.revision) {
      for await (const pairs of this.#pairs()) {
        const entries = pairs.map(decodeEntry).filter((entry) => entry.family === 'key');
        yield rowsOf(entries.filter(({ main }) => main === revision).map(({ record }) => record));
      }
    }
    if (sub === 0) yield rowsOf([encodeTombstone(noValue)]);
  }

  #loadOther(entry: Exclude<StoreEntry, { family: 'key' }>): void {
    if (entry.family === 'meta') {
      this.revision = entry.status.revision;
    } else if (entry.family === 'lease') {
      this.#leases.set(entry.lease.id, { ...entry.lease, keyCount: 0, keyBytes: 0 });
    } else {
      const { family, key, value } = entry;
      if (family === 'alarm') this.alarmCount += 1;
      this.#small.push([this.#layout.small.keyOf(tags[family]! + keyToString(key)), Buffer.from(value)]);
    }
  }

  /** Iterates over the last record of each key that is not deleted. */
  async *#liveRecords(): AsyncGenerator<readonly Row[]> {
    let last: Row = { name: '', value: noValue };
    for await (const rows of this.#records.sorted()) {
      const live: Row[] = [];
      for (const row of rows) {
        if (row.name !== last.name && last.value.length > 0) live.push(last);
        last = row;
      }
      yield live;
    }
    if (last.value.length > 0) yield [last];
  }

  /** Returns the record to store, and its lease. A lease that is not in the snapshot is removed from the record. */
  #restored(record: Uint8Array): { readonly record: Uint8Array; readonly lease: LeaseRow | undefined } {
    const fields = readRecordFields(record);
    const lease = this.#leases.get(fields.lease);
    if (fields.lease === 0n || lease !== undefined) return { record, lease };
    return { record: encodeRecord({ ...fields, value: readRecordValue(record), lease: 0n }), lease };
  }
}

/** Returns the start of a key, in printable ASCII. */
function quote(key: KeyString): string {
  const start = key
    .substring(0, 80)
    .replaceAll(/[^ -~]/g, (byte) => `\\x${Buffer.from(byte, 'latin1').toString('hex')}`);
  return `"${start}"${key.length > 80 ? '...' : ''}`;
}
