import { WriteBatch } from '@tikv-client/engine';
import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import type { GcStep } from '@tikv-client/percolator';
import { tombstoneFamily } from '../../region/region-command.js';
import { rawTimestampOf } from '../raw-value.js';

/**
 * One step of dropping the tombstones of raw keys that were deleted before the safe point. Examines at most `limit`
 * tombstones.
 */
export function collectTombstones(
  { reader }: { readonly reader: SyncEngineReader },
  range: EngineRange,
  safePoint: bigint,
  limit: number,
): Pick<GcStep, 'batch' | 'next'> {
  const batch = new WriteBatch();
  let next: Uint8Array | undefined;
  let left = limit;
  reader.iterate({ ...range, family: tombstoneFamily }, (key, stored) => {
    if (left === 0) next = key;
    else if (rawTimestampOf(stored) < safePoint) batch.delete(key, tombstoneFamily);
    left -= 1;
    return next === undefined;
  });
  return { batch, next };
}
