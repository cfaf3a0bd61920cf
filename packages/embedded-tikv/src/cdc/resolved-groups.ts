/** The resolved timestamp of one region. */
export interface ResolvedRegion {
  readonly regionId: bigint;
  readonly ts: bigint;
}

const firstGroupSize = 8;
const growth = 4;

/**
 * Groups regions as TiKV does for its `ResolvedTs` messages: the 8 with the lowest timestamps, then the next 32, then
 * the next 128, and so on. A group reports its lowest timestamp, so the value reported for a region can be lower than
 * the previous one.
 */
export function resolvedGroups(regions: readonly ResolvedRegion[]): { regions: bigint[]; ts: bigint }[] {
  const left = regions.toSorted((a, b) => Number(a.ts - b.ts));
  const groups: { regions: bigint[]; ts: bigint }[] = [];
  for (let size = firstGroupSize; left[0] !== undefined; size *= growth) {
    const { ts } = left[0];
    groups.push({ regions: left.splice(0, size).map(({ regionId }) => regionId), ts });
  }
  return groups;
}
