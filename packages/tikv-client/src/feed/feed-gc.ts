import type { FeedGc } from '@tikv-client/change-feed';
import type { Keyspace } from '@tikv-client/pd-client';
import type { SafePointSource } from '@tikv-client/txnkv';
import { protectHistory, unprotectHistory } from '../admin/history-protection.js';
import type { HistoryPd } from '../admin/history-protection.js';

/** The garbage collection operations that change feeds need. */
export function feedGc(pd: HistoryPd, source: SafePointSource, keyspace: Keyspace | undefined): FeedGc {
  return {
    safePoint: async (limits) => (await source.txnSafePoint(limits)) ?? 0n,
    protect: async (id, timestamp, ttlSeconds, limits) =>
      protectHistory(pd, keyspace, { id: `change-feed-${id}`, timestamp, ttlSeconds }, limits),
    unprotect: async (id, limits) => unprotectHistory(pd, keyspace, `change-feed-${id}`, limits),
  };
}
