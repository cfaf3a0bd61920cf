import type { Random } from '@tikv-client/runtime';
import { fnv64 } from './distribution/fnv64.js';
import type { CoreWorkload, OperationKind } from './core-workloads.js';

/** One operation of a worker. Records are numbered in insertion order. */
export interface Operation {
  readonly kind: OperationKind;
  readonly record: number;
  /** The number of pairs for a `scan`, otherwise 0. */
  readonly scanLength: number;
}

/** The operation generator of one workload. Its only state is the count of records. */
export class OperationSource {
  readonly #random: Random;
  readonly #mix: ReadonlyArray<readonly [OperationKind, number]>;
  readonly #chooser: ReturnType<CoreWorkload['chooser']>;
  readonly #maxScanLength: number;
  readonly #pending = new Set<number>();
  #next: number;

  constructor(workload: CoreWorkload, records: number, random: Random) {
    this.#random = random;
    this.#chooser = workload.chooser();
    this.#maxScanLength = workload.maxScanLength;
    this.#mix = Object.entries(workload.mix) as Array<[OperationKind, number]>;
    this.#next = records;
  }

  /** The number of records allocated so far, including the loaded ones. */
  get inserted(): number {
    return this.#next;
  }

  next(): Operation {
    const kind = this.#kind();
    if (kind === 'insert') {
      this.#pending.add(this.#next);
      return { kind, record: this.#next++, scanLength: 0 };
    }
    const record = this.#chooser.next(this.#random, this.#readable());
    return { kind, record, scanLength: kind === 'scan' ? 1 + this.#random.below(this.#maxScanLength) : 0 };
  }

  /** Marks an insert as finished, successfully or not, so that its record can be chosen. */
  settle(record: number): void {
    this.#pending.delete(record);
  }

  /** As in YCSB, only records below the oldest insert in flight are chosen. */
  #readable(): number {
    const [oldest] = this.#pending;
    return Math.max(1, oldest ?? this.#next);
  }

  #kind(): OperationKind {
    let rest = this.#random.next();
    let last: OperationKind = 'read';
    for (const [kind, share] of this.#mix) {
      last = kind;
      rest -= share;
      if (rest < 0) return kind;
    }
    return last;
  }
}

/**
 * Returns a record's key. The record number is hashed, as YCSB does by default, and padded so that every key has 23
 * bytes.
 */
export function recordKey(record: number): Uint8Array {
  return Buffer.from(`user${fnv64(record).toString().padStart(19, '0')}`, 'latin1');
}

/** The smallest value size that can hold the stamp, the serial number that makes each value unique. */
export const minValueBytes = 16;

/** Generates a value of `bytes` bytes: the serial number `stamp`, which makes the value unique, followed by filler. */
export function uniqueValue(stamp: number, bytes: number): Uint8Array {
  const value = Buffer.alloc(bytes, 0x2e);
  value.write(`v${stamp}`, 'latin1');
  for (let at = minValueBytes; at < bytes; at++) value[at] = 0x61 + ((stamp + at * 7) % 26);
  return value;
}

/** Returns the keys of up to 64 evenly spaced records. */
export function recordKeys(records: number): readonly Uint8Array[] {
  const count = Math.min(records, 64);
  return Array.from({ length: count }, (_, at) => recordKey(Math.floor((at * records) / count)));
}

/** The split keys of four regions with about equally many records. */
export const recordSplitKeys: readonly Uint8Array[] = ['', 'user2', 'user4', 'user6'].map((splitKey) =>
  Buffer.from(splitKey),
);
