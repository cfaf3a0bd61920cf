/** How full a store's disk can be, in TiKV's terms. */
export const diskUsages = ['normal', 'almostFull', 'alreadyFull'] as const;

/** How full a store's disk is. */
export type DiskUsage = (typeof diskUsages)[number];
