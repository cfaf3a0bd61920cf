import { backoffBudgets } from '@tikv-client/backoff';
import { nextKey } from '@tikv-client/codec';
import { commands } from '@tikv-client/kvproto';
import { regroup } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { commitTsOf } from '../lock/txn-status.js';
import { resolveManyLocksRequest } from '../request/resolve-lock.js';
import { keyErrorOf } from '../request/key-error.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents } from '../snapshot/components.js';
import { scanRegionLocks, scanTimeoutMs } from './scan-locks.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, isEmptyBounds } from '../arguments/key-bounds.js';

/** Locks per scan request (client-go: GCScanLockLimit). */
const scanLimit = 1024;

/** Counts of the regions scanned and the locks resolved. */
export interface ResolvedLocks {
  readonly regions: number;
  readonly locks: number;
}

/**
 * Removes the locks in the range of all transactions that began at or before `maxTs`, whatever their TTL: region by region, in
 * ascending order. A transaction that has prewritten there is committed or rolled back. One that holds only pessimistic locks loses
 * them, and can still commit if no other transaction writes those keys. TiKV up to 7.5 does not report in-memory pessimistic locks,
 * so they stay; garbage collection is safe regardless, because they hold no data.
 */
export async function resolveLocks(
  components: ReadComponents,
  range: KeyBounds,
  maxTs: bigint,
  limits: CallLimits,
): Promise<ResolvedLocks> {
  const { requester, resolver, settings, timestamps } = components;
  const { deadline, signal } = limits;
  const wanted = { maxTs: await timestamps.notAhead(maxTs, limits), limit: scanLimit };
  let regions = 0;
  let locks = 0;
  let cursor: Uint8Array | undefined = isEmptyBounds(range) ? undefined : range.start;
  let backoffer = lazyBackoffer(components, backoffBudgets.gcResolveLock, limits);
  while (cursor !== undefined) {
    const at: Uint8Array = cursor;
    const context = { deadline, signal, backoffer };
    const found = await scanRegionLocks(components, { start: at, end: range.end }, wanted, context);
    const outcomes = await resolver.decideAll(found.locks, context);
    if (outcomes.size > 0) {
      const outcome = await requester.sendToRegion(
        commands.KvResolveLock,
        resolveManyLocksRequest(Array.from(outcomes, ([startTs, status]) => [startTs, commitTsOf(status)] as const)),
        { ...context, region: found.region, operation: 'lock resolution', attemptTimeoutMs: scanTimeoutMs },
        (response) => {
          if (response.error !== undefined) throw keyErrorOf(response.error, settings.redactKeys);
        },
      );
      // The region has changed, so scan it again.
      if (outcome === regroup) continue;
    }
    locks += found.locks.length;
    const last = found.locks.length >= scanLimit ? found.locks.at(-1) : undefined;
    // If the last key has a shared lock, the page may have omitted some of its holders.
    if (last !== undefined) cursor = found.isLastShared ? last.key : nextKey(last.key);
    else {
      regions += 1;
      cursor = afterRegion(range.end, found.region);
      backoffer = lazyBackoffer(components, backoffBudgets.gcResolveLock, limits);
    }
  }
  return { regions, locks };
}
