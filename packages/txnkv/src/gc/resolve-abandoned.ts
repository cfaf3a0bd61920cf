import { backoffBudgets } from '@tikv-client/backoff';
import { composeTimestamp, nextKey } from '@tikv-client/codec';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, isEmptyBounds } from '../arguments/key-bounds.js';
import { isPessimistic } from '../lock/lock-verdict.js';
import { checkSecondaryLocksRequest } from '../request/check-secondary-locks.js';
import { keyErrorOf } from '../request/key-error.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents } from '../snapshot/components.js';
import { scanRegionLocks } from './scan-locks.js';

const pageLimit = 1024;
/** Only transactions at least this old are examined. The locks of younger ones are still within the default TTL. */
const minAge = composeTimestamp(3000, 0);

/**
 * Resolves the prewritten locks of finished and expired transactions in a range, as a write that met them would. Unlike
 * `resolveLocks`, it never rolls back a live transaction. A change feed needs it, because such locks hold back a store's
 * resolved timestamp.
 *
 * @returns Whether it found a prewritten lock, resolved or not.
 */
export async function resolveAbandonedLocks(
  components: ReadComponents,
  { start, end }: KeyBounds,
  limits: CallLimits,
): Promise<boolean> {
  const now = await components.timestamps.fresh(limits);
  if (now <= minAge) return false;
  const wanted = { maxTs: now - minAge, limit: pageLimit };
  let hasFound = false;
  let cursor: Uint8Array | undefined = start;
  while (cursor !== undefined && !isEmptyBounds({ start: cursor, end })) {
    const context = { ...limits, backoffer: lazyBackoffer(components, backoffBudgets.gcResolveLock, limits) };
    const { locks, region } = await scanRegionLocks(components, { start: cursor, end }, wanted, context);
    const prewritten = locks.filter(({ lockType }) => !isPessimistic(lockType));
    hasFound ||= prewritten.length > 0;
    const { ttlMs } = await components.resolver.resolveForWrite(prewritten, 0n, { ...context, waitsForPrimary: false });
    const last = locks.length >= pageLimit ? locks.at(-1) : undefined;
    // If a lock is live, skip the rest of the region. A live transaction holds back the region's resolved timestamp
    // anyway, and paging through its locks would only load the store.
    cursor = last === undefined || ttlMs > 0 ? afterRegion(end, region) : nextKey(last.key);
  }
  return hasFound;
}

/**
 * Returns whether a key still has the lock of a transaction that is **known to have prewritten it**. An existing lock
 * is left in place. If the lock is gone without a commit or rollback record, the store writes a protected rollback
 * record, so a transaction that has not prewritten the key yet would be aborted.
 */
export async function checkPrewrite(
  components: ReadComponents,
  key: Uint8Array,
  startTs: bigint,
  limits: CallLimits,
): Promise<boolean> {
  const backoffer = lazyBackoffer(components, backoffBudgets.gcResolveLock, limits);
  return components.requester.send(
    commands.KvCheckSecondaryLocks,
    () => checkSecondaryLocksRequest(startTs, [key]),
    { ...limits, backoffer, key, operation: 'prewrite check' },
    ({ error, locks }) => {
      if (error !== undefined) throw keyErrorOf(error, components.settings.redactKeys);
      return locks.length > 0;
    },
  );
}
