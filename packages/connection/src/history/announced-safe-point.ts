// PD up to 8.5 has no transaction safe point. There, TiDB announces the next safe point in PD's etcd before it lets the stores use it, and
// client-go polls that key. Later versions of PD keep the transaction safe point in the same key.
import type { PdCallOptions } from '@tikv-client/pd-client';
import type { PdEtcd, PdEtcdEntry } from '@tikv-client/pd-client/internal';

const key = '/tidb/store/gcworker/saved_safe_point';

/** The safe point that has been announced to readers, or `0n`. */
export async function announcedSafePoint(etcd: PdEtcd, options?: PdCallOptions): Promise<bigint> {
  return safePointOf(await etcd.get(key, options));
}

/**
 * Raises the announced safe point. The compare-and-swap ensures that this never lowers it, whatever other collectors do
 * meanwhile.
 */
export async function announceSafePoint(etcd: PdEtcd, safePoint: bigint, options: PdCallOptions): Promise<void> {
  for (;;) {
    const entry = await etcd.get(key, options);
    if (safePointOf(entry) >= safePoint) return;
    if (await etcd.swap(key, entry?.revision ?? 0n, String(safePoint), options)) return;
  }
}

function safePointOf(entry: PdEtcdEntry | undefined): bigint {
  return entry !== undefined && /^\d+$/.test(entry.value) ? BigInt(entry.value) : 0n;
}
