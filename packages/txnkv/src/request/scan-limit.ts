/**
 * The largest `limit` of one KvScan or KvScanLock request. A store allocates memory for that many results before it
 * reads anything, and its process aborts if the allocation fails.
 */
export const maxScanRequestLimit = 65_536;
