import { readRecordFields } from '@tikv-client/etcd-raft/internal';
import type { KeyString } from '@tikv-client/etcd-raft/internal';
import type { Layout } from '../format/layout.js';
import { decodeAttachment } from '../format/lease-row.js';
import { rowCost } from '../read/budget.js';
import { KeyView } from '../read/key-view.js';
import { scanRows } from '../read/scan-rows.js';
import type { RowReader } from '../read/tikv-access.js';
import type { Footprint } from './footprint.js';

/** A live key. */
export interface LiveKey {
  /** Undefined if the key was found only through its lease. It can then be deleted, but not read. */
  readonly record: Uint8Array | undefined;
  /** The size of the record. */
  readonly bytes: number;
  readonly lease: bigint;
}

export function liveKey(record: Uint8Array): LiveKey {
  return { record, bytes: record.length, lease: readRecordFields(record).lease };
}

/** Accounts for the memory of rows that a footprint has loaded. It throws to end the load. */
export type Charge = (cost: number, footprint: number, source: 'key' | 'range' | 'lease') => void;

/** The number of requests to TiKV that one load has in flight. */
const concurrency = 16;
const keysPerGet = 256;

/** Reads the live keys of these footprints. */
export async function loadKeys(
  reader: RowReader,
  layout: Layout,
  footprints: readonly Footprint[],
  charge: Charge,
): Promise<Map<KeyString, LiveKey>> {
  const view = new KeyView(reader, layout);
  const loaded = new Map<KeyString, LiveKey>();
  /** The reads, by what they read. Commands often name the same range, as the waiters for a lock do. */
  const reads = new Map<number | bigint | string, () => Promise<void>>();
  const firstUser = new Map<KeyString, number>();
  for (const [index, { keys, spans, leasesWithKeys }] of footprints.entries()) {
    for (const key of keys) if (!firstUser.has(key)) firstUser.set(key, index);
    for (const span of spans) {
      reads.set(JSON.stringify([span.start, span.end]), async () => {
        for await (const rows of view.scan(span, {})) {
          for (const { name, value } of rows) {
            charge(rowCost(value.length), index, 'range');
            loaded.set(name, liveKey(value));
          }
        }
      });
    }
    for (const lease of leasesWithKeys) {
      reads.set(lease, async () => {
        for await (const rows of scanRows(reader, layout.attachmentsOf(lease))) {
          for (const { name, value } of rows) {
            charge(rowCost(name.length), index, 'lease');
            if (!loaded.has(name)) loaded.set(name, { record: undefined, bytes: decodeAttachment(value), lease });
          }
        }
      });
    }
  }
  const keys = [...firstUser.keys()];
  for (let start = 0; start < keys.length; start += keysPerGet) {
    const some = keys.slice(start, start + keysPerGet);
    reads.set(start, async () => {
      for (const [at, record] of (await view.getMany(some)).entries()) {
        if (record === undefined) continue;
        charge(rowCost(record.length), firstUser.get(some[at]!)!, 'key');
        loaded.set(some[at]!, liveKey(record));
      }
    });
  }
  await runAll([...reads.values()]);
  return loaded;
}

/** Runs tasks with bounded concurrency. After a failure it starts no more. */
async function runAll(waiting: (() => Promise<void>)[]): Promise<void> {
  const work = async (): Promise<void> => {
    try {
      for (let task = waiting.pop(); task !== undefined; task = waiting.pop()) await task();
    } catch (error) {
      waiting.length = 0;
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(concurrency, waiting.length) }, work));
}
