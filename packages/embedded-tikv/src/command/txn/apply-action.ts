import { encodeBytes } from '@tikv-client/codec';
import { encodeLock } from '@tikv-client/percolator';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult, ReleasedLock } from '@tikv-client/percolator';
import type { CommandDone } from '../../region/region-command.js';
import type { RegionPeer } from '../../region/region-peer.js';
import type { Store } from '../../store/store.js';
import { keyText } from '../../store/txn/key-text.js';

/**
 * Applies the result of a transactional command. Acquired pessimistic locks are kept in memory if possible, and
 * otherwise written through the Raft log. The `guarded` locks, those of an async or one-phase commit, block readers
 * until the write is applied.
 *
 * The caller holds the latches of the keys. If the outcome is unknown, calls `lost` instead of `done`, and no response
 * may be sent.
 */
export function applyAction(
  store: Store,
  peer: RegionPeer,
  { batch, acquired, guarded }: ActionResult<unknown>,
  diskFullOpt: kvrpcpb.DiskFullOpt,
  done: CommandDone,
  lost: () => void,
): void {
  const { txn } = store;
  // Shared locks are in the batch already.
  const single = acquired.length === 0 ? acquired : acquired.filter(({ bundle }) => bundle === undefined);
  if (single.length > 0 && (!batch.isEmpty || peer.isTransferring || !txn.memoryLocks.acquire(peer, single))) {
    for (const { key, lock } of single) batch.put(encodeBytes(key), encodeLock(lock), 'lock');
  }
  if (batch.isEmpty) {
    done(undefined);
    return;
  }
  if (guarded.length > 0) txn.guarded.add(guarded);
  const leaving = txn.memoryLocks.leaving(peer, batch);
  const finish = (applied: boolean): void => {
    if (guarded.length > 0) txn.guarded.remove(guarded);
    leaving?.(applied);
  };
  peer.write(
    batch,
    diskFullOpt,
    (rejection) => {
      finish(rejection === undefined);
      done(rejection);
    },
    () => {
      finish(false);
      lost();
    },
    // The write was applied, but a fault withholds its response. Drop the in-memory locks that it removed now, so that
    // a split does not copy them to the new region.
    () => leaving?.(true),
  );
}

/** Wakes the waiters for these locks. Returns the keys whose latches were handed over to a waiter. */
export function wakeWaiters(store: Store, released: readonly ReleasedLock[]): ReadonlySet<string> | undefined {
  const { waits } = store.txn;
  if (waits.size === 0 || released.length === 0) return undefined;
  let handedOver: Set<string> | undefined;
  for (const lock of released) {
    if (!waits.released(lock)) continue;
    handedOver ??= new Set();
    handedOver.add(keyText(lock.key));
  }
  return handedOver;
}
