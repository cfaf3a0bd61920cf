import { compareBytes, copyBytes } from '@tikv-client/codec';
import type { KeyRange } from '@tikv-client/codec';
import { PdError } from '@tikv-client/errors';
import { allRegions } from '@tikv-client/region-cache';
import type { RegionInfo, RegionLoader } from '@tikv-client/region-cache';
import type { CallLimits, Clock } from '@tikv-client/runtime';

/** A region as PD reports it, with its boundaries as user keys. */
export interface RegionPlace {
  readonly id: bigint;
  /** The first key. Empty for an open start. */
  readonly startKey: Uint8Array;
  /** The exclusive end. Empty for an open end. */
  readonly endKey: Uint8Array;
  /** The leader's store, or `undefined` while the region has no leader. */
  readonly leaderStoreId: bigint | undefined;
  readonly storeIds: readonly bigint[];
}

/** Regions per request to PD. */
const regionsPerPage = 1024;
const maxPauseMs = 1000;

/**
 * Lists the regions that overlap a range, in key order and without a gap. PD's list has a gap for a moment after each
 * split, and for up to a minute after a crash. The listing waits at a gap until PD has filled it, and rejects with
 * `PdError` if the gap is still there at the deadline.
 */
export async function listRegions(
  loader: Pick<RegionLoader, 'scanRegions'>,
  clock: Clock,
  range: KeyRange,
  { deadline, signal }: CallLimits,
): Promise<RegionPlace[]> {
  const places: RegionPlace[] = [];
  for (let pauseMs = 10; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    const rest = { startKey: places.at(-1)?.endKey ?? range.startKey, endKey: range.endKey };
    try {
      for await (const page of allRegions(loader, () => ({ deadline, signal }), rest, regionsPerPage)) {
        for (const region of page) append(places, region);
      }
      return places;
    } catch (error) {
      const isGap = error instanceof PdError && error.kind === 'regionNotFound';
      if (!isGap || clock.monotonic() + pauseMs >= deadline) throw error;
    }
    await clock.sleep(pauseMs, signal);
  }
}

/** A region that merged since the previous page replaces the regions that it covers. */
function append(places: RegionPlace[], { meta, leader }: RegionInfo): void {
  for (let last = places.at(-1); last !== undefined; last = places.at(-1)) {
    if (compareBytes(last.startKey, meta.startKey) < 0) break;
    places.pop();
  }
  places.push({
    id: meta.id,
    startKey: copyBytes(meta.startKey),
    endKey: copyBytes(meta.endKey),
    leaderStoreId: leader?.storeId,
    storeIds: meta.peers.map(({ storeId }) => storeId),
  });
}
