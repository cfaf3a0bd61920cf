import type { FeedGc } from '@tikv-client/change-feed';
import { PdError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { SafePointSource } from '@tikv-client/txnkv';

/**
 * Garbage collection as feeds see it. A protection is a service safe point of the cluster, which every PD has and every
 * collector respects. A keyspace with its own safe point gets a GC barrier as well.
 */
export function feedGc(
  pd: Pick<PdClient, 'gcBarriers' | 'updateServiceGcSafePoint'>,
  source: SafePointSource,
  keyspace: Keyspace | undefined,
): FeedGc {
  const nameOf = (id: string): string => `change-feed-${id}${keyspace === undefined ? '' : `@${keyspace.id}`}`;
  const scope =
    keyspace?.config.get('gc_management_type') === 'keyspace_level' ? { keyspaceId: keyspace.id } : undefined;
  return {
    safePoint: async (limits) => (await source.txnSafePoint(limits)) ?? 0n,
    async protect(id, timestamp, ttlSeconds, limits) {
      const name = nameOf(id);
      const lowest = await pd.updateServiceGcSafePoint({ serviceId: name, safePoint: timestamp, ttlSeconds }, limits);
      // PD ignores a service safe point below the lowest one.
      if (lowest > timestamp) throw new TxnAbortedByGcError(timestamp, lowest);
      if (scope !== undefined) await ifSupported(pd.gcBarriers.set({ id: name, timestamp, ttlSeconds }, scope, limits));
    },
    async unprotect(id, limits) {
      const name = nameOf(id);
      await pd.updateServiceGcSafePoint({ serviceId: name, safePoint: 0n, ttlSeconds: 0n }, limits);
      if (scope !== undefined) await ifSupported(pd.gcBarriers.remove(name, scope, limits));
    },
  };
}

/** A PD without GC barriers (up to 8.5) ignores the keyspace's setting too. */
async function ifSupported(call: Promise<unknown>): Promise<void> {
  try {
    await call;
  } catch (error) {
    if (!(error instanceof PdError && error.kind === 'unimplemented')) throw error;
  }
}
