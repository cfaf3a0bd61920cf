import { encodeRecord, encodeTombstone, keyFromString, keyToString } from '@tikv-client/etcd-server/internal/state';
import type { Change } from '@tikv-client/etcd-server/internal/state';
import { expect } from 'vitest';
import type { RowReader } from '../src/read/tikv-access.js';

interface Bounds {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

interface ScanRequest {
  readonly limit: number;
  readonly keyOnly?: boolean;
}

export interface MemoryRows {
  readonly reader: RowReader;
  /** The limit of each scan so far, and the number of rows that it returned. */
  readonly scans: { readonly limit: number; readonly rows: number }[];
}

/** A snapshot of these TiKV rows. It fails the test for a request that cannot return a row. */
export function memoryRows(rows: Iterable<readonly [key: Uint8Array, value: Uint8Array]>): MemoryRows {
  const stored = new Map(Array.from(rows, ([key, value]) => [keyToString(key), value]));
  const keys = [...stored.keys()].toSorted();
  const scans: MemoryRows['scans'] = [];
  const scanning = (reverse: boolean) => async (bounds: Bounds, request: ScanRequest) => {
    const [start, end] = [keyToString(bounds.start), keyToString(bounds.end)];
    if (start >= end || request.limit <= 0) expect.unreachable('an empty scan was sent');
    const inRange = keys.filter((key) => start <= key && key < end);
    const found = (reverse ? inRange.toReversed() : inRange).slice(0, request.limit);
    scans.push({ limit: request.limit, rows: found.length });
    return found.map((key) => ({
      key: keyFromString(key),
      value: request.keyOnly === true ? new Uint8Array(0) : stored.get(key)!,
    }));
  };
  const reader = {
    get: async (key: Uint8Array) => stored.get(keyToString(key)),
    batchGet: async (some: Uint8Array[]) => some.map((key) => stored.get(keyToString(key))),
    scan: scanning(false),
    reverseScan: scanning(true),
  };
  return { reader: reader as RowReader, scans };
}

/** A put of a value of `size` bytes. */
export function put(key: string, main: number, sub = 0, size = 1): Change {
  const fields = { key: keyFromString(key), value: new Uint8Array(size), created: 2, modified: main };
  return { key, main, sub, deleted: false, created: 2, record: encodeRecord({ ...fields, version: 1, lease: 0n }) };
}

export function deletion(key: string, main: number, sub = 0): Change {
  return { key, main, sub, deleted: true, created: 0, record: encodeTombstone(keyFromString(key)) };
}

/** Returns the revisions of the changes that `read` passes on. It is told to stop at the change number `limit`. */
export async function revisionsOf(
  read: (take: (change: Change) => boolean) => unknown,
  limit = Infinity,
): Promise<number[]> {
  const revisions: number[] = [];
  await read(({ main }) => revisions.push(main) < limit);
  return revisions;
}
