import { backoffBudgets } from '@tikv-client/backoff';
import { ServerError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { deleteRangeRequest } from '../request/delete-range.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion, earlierEnd, isEmptyBounds } from '../arguments/key-bounds.js';

/** Deleting a region's data can be slow. */
const attemptTimeoutMs = 30_000;

/**
 * Deletes all versions of all keys in the range, bypassing transactions and snapshots. Use it only for data that is no
 * longer read. It visits the regions in ascending order and resolves to their number. With `notifyOnly`, stores prepare
 * for the deletion but delete nothing.
 */
export async function deleteRange(
  components: ReadComponents,
  range: KeyBounds,
  limits: CallLimits,
  notifyOnly = false,
): Promise<number> {
  const { deadline, signal } = limits;
  let regions = 0;
  let cursor: Uint8Array | undefined = isEmptyBounds(range) ? undefined : range.start;
  while (cursor !== undefined) {
    const at: Uint8Array = cursor;
    cursor = await components.requester.send(
      commands.KvDeleteRange,
      (region) => deleteRangeRequest({ start: at, end: earlierEnd(range.end, region.endKey) }, notifyOnly),
      {
        key: at,
        ahead: at !== range.start,
        deadline,
        signal,
        backoffer: lazyBackoffer(components, backoffBudgets.deleteRange, limits),
        operation: 'deleteRange',
        attemptTimeoutMs,
      },
      (response, region) => {
        if (response.error !== '') throw new ServerError({ command: 'KvDeleteRange', message: response.error });
        return afterRegion(range.end, region);
      },
    );
    regions += 1;
  }
  return regions;
}
