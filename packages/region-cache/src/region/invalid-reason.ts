/** Why a cached region was invalidated, or `ok` (client-go: locate, the "reason" label of region cache metrics). */
export type InvalidReason = 'ok' | 'noLeader' | 'regionNotFound' | 'epochNotMatch' | 'storeNotFound' | 'other';
