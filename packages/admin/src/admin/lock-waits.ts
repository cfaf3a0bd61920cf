import { copyBytes, nextKey, startsWith } from '@tikv-client/codec';
import type { KeyspaceCodec } from '@tikv-client/codec';
import type { deadlock } from '@tikv-client/kvproto';
import type { TxnRange } from '@tikv-client/txnkv';

/** A pessimistic transaction that is waiting for another transaction's lock. */
export interface LockWait {
  /** Start timestamp of the waiting transaction. */
  readonly startTs: bigint;
  /** Start timestamp of the lock's holder. */
  readonly holderStartTs: bigint;
  readonly key: Uint8Array;
  /** How long the current lock request has waited, in milliseconds, if the store reports it. No TiKV release does. */
  readonly waitedMs?: bigint | undefined;
  /** The `resourceGroupTag` of the waiting transaction. Empty if it has none. */
  readonly resourceGroupTag: Uint8Array;
}

/** Copies the lock waits for keys in the codec's keyspace. */
export function lockWaitsOf(entries: readonly deadlock.WaitForEntry[], codec: KeyspaceCodec): LockWait[] {
  return entries
    .filter(({ key }) => startsWith(key, codec.prefix))
    .map(({ txn, waitForTxn, key, waitTime, resourceGroupTag }) => ({
      startTs: txn,
      holderStartTs: waitForTxn,
      key: copyBytes(codec.decodeKey(key)),
      ...(waitTime > 0n && { waitedMs: waitTime }),
      resourceGroupTag: copyBytes(resourceGroupTag),
    }));
}

/**
 * For a transaction that waits for a shared lock, a store reports 0 as the holder. This replaces each such entry with
 * one entry per current holder of the lock.
 */
export async function withSharedHolders(
  waits: readonly LockWait[],
  locksOf: (range: TxnRange) => Promise<readonly { readonly startTs: bigint }[]>,
): Promise<LockWait[]> {
  const complete: LockWait[] = [];
  for (const wait of waits) {
    if (wait.holderStartTs !== 0n) {
      complete.push(wait);
      continue;
    }
    for (const { startTs } of await locksOf({ start: wait.key, end: nextKey(wait.key) })) {
      if (startTs === wait.startTs) continue;
      const [key, resourceGroupTag] = [copyBytes(wait.key), copyBytes(wait.resourceGroupTag)];
      complete.push({ ...wait, holderStartTs: startTs, key, resourceGroupTag });
    }
  }
  return complete;
}
