/** The faults that an embedded TiKV cluster gets by default. */
export const defaultTikvFaults: readonly string[] = ['split', 'transfer-leader', 'stop-store', 'pd-leaderless'];
