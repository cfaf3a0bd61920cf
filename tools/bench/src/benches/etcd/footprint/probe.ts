import { operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import type { MemberProcess } from './member-process.js';

/** Measurements that are taken together on one new member. */
export interface Probe {
  /** Name for `--operations`. */
  readonly operation: string;
  readonly rows: readonly ProbeRow[];
  /** Returns one figure for each row. `settle` lets the member idle before its memory is read. */
  run(member: MemberProcess, settle: () => Promise<void>): Promise<readonly number[]>;
}

interface ProbeRow {
  readonly title: string;
  readonly digits: number;
  readonly target?: string;
}

/** Calls `work` with each number below `count`, keeping `width` calls in flight. */
export async function inParallel(
  count: number,
  width: number,
  work: (index: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: width }, worker));
}

/** Returns a distinct 16-byte name for each index. Consecutive indexes are scattered over the key space. */
export function nameOf(index: number): string {
  return `bench/${String(Math.imul(index, 0x9e3779b1) >>> 0).padStart(10, '0')}`;
}

export const valueBytes = 256;

const putsPerTxn = 100;

/** Stores a value of `bytes` bytes under each key. */
export async function putAll(client: EtcdClient, keys: readonly string[], bytes = valueBytes): Promise<void> {
  const value = new Uint8Array(bytes);
  await inParallel(Math.ceil(keys.length / putsPerTxn), 8, (txn) => {
    const some = keys.slice(txn * putsPerTxn, (txn + 1) * putsPerTxn);
    return client.txn({ success: some.map((key) => operation.put(key, value)) });
  });
}
