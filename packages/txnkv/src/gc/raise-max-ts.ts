import { backoffBudgets } from '@tikv-client/backoff';
import { nextKey } from '@tikv-client/codec';
import type { CallLimits } from '@tikv-client/runtime';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, isEmptyBounds } from '../arguments/key-bounds.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents } from '../snapshot/components.js';
import { scanRegionLocks } from './scan-locks.js';

/**
 * Raises `max_ts` to `maxTs` on the leader of every region in a range. It sends a lock scan of one key, which raises
 * `max_ts` as a read would, but which no stored lock can block.
 */
export async function raiseMaxTs(
  components: ReadComponents,
  { start, end }: KeyBounds,
  maxTs: bigint,
  limits: CallLimits,
): Promise<void> {
  let cursor: Uint8Array | undefined = start;
  while (cursor !== undefined && !isEmptyBounds({ start: cursor, end })) {
    const context = { ...limits, backoffer: lazyBackoffer(components, backoffBudgets.gcResolveLock, limits) };
    const oneKey: KeyBounds = { start: cursor, end: nextKey(cursor) };
    const { region } = await scanRegionLocks(components, oneKey, { maxTs, limit: 1 }, context);
    cursor = afterRegion(end, region);
  }
}
