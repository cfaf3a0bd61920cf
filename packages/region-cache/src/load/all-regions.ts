import { PdError } from '@tikv-client/errors';
import type { LoadOptions, LoadRange, RegionInfo, RegionLoader } from '../loader.js';
import { keyToLatin1 } from '../region/key-order.js';

const noKey: Uint8Array = new Uint8Array(0);
const everything: LoadRange = { startKey: noKey, endKey: noKey };

/**
 * Iterates over the regions that overlap the range, or over all regions, in key order and in pages of up to `atOnce`
 * regions. A page with a gap may have come from a lagging PD follower, so it is requested again from PD's leader.
 * @throws PdError if the leader's page has a gap
 */
export async function* allRegions(
  loader: Pick<RegionLoader, 'scanRegions'>,
  options: () => LoadOptions,
  { startKey, endKey }: LoadRange = everything,
  atOnce = 10_000,
): AsyncGenerator<readonly RegionInfo[], void, undefined> {
  const end = keyToLatin1(endKey);
  let start = startKey;
  while (end === '' || keyToLatin1(start) < end) {
    let page = await loader.scanRegions(start, endKey, atOnce, options());
    if (!isWhole(page, start))
      page = await loader.scanRegions(start, endKey, atOnce, { ...options(), leaderOnly: true });
    if (!isWhole(page, start)) {
      throw new PdError({ kind: 'regionNotFound', message: "PD's list of regions has a gap" });
    }
    yield page;
    start = page.at(-1)?.meta.endKey ?? noKey;
    if (start.length === 0) return;
  }
}

/** Whether the page starts at or before `from`, and has no gaps. */
function isWhole(page: readonly RegionInfo[], from: Uint8Array): boolean {
  let at = keyToLatin1(from);
  for (const { meta } of page) {
    if (keyToLatin1(meta.startKey) > at) return false;
    at = keyToLatin1(meta.endKey);
    if (at === '') return true;
  }
  return page.length > 0;
}
