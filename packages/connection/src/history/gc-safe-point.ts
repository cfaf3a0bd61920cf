import { PdError } from '@tikv-client/errors';
import type { PdCallOptions, PdClient } from '@tikv-client/pd-client';
import { pdEtcdOf } from '@tikv-client/pd-client/internal';
import { announcedSafePoint } from './announced-safe-point.js';

export interface SafePointSource {
  /** The timestamp below which reads may miss versions. */
  txnSafePoint(options?: PdCallOptions): Promise<bigint | undefined>;
}

/**
 * The transaction safe point of the keyspace, or else of the cluster. PD up to 8.5 has no transaction safe point.
 * There, the result is the higher of the GC safe point and the safe point that a collector has announced in PD's etcd.
 */
export function gcSafePoint(
  pd: Pick<PdClient, 'getGcState' | 'getGcSafePoint'>,
  keyspaceId: number | undefined,
): SafePointSource {
  let hasStates = true;
  const fromState: SafePointSource['txnSafePoint'] = async (options) => {
    const state = await pd.getGcState(keyspaceId, options);
    if (state === undefined) return undefined;
    // Use the higher of the two. After an upgrade from PD 8.5, that is the GC safe point if the last collector advanced
    // it without announcing it in PD's etcd.
    const own = state.gcSafePoint > state.txnSafePoint ? state.gcSafePoint : state.txnSafePoint;
    if (keyspaceId === undefined || !state.isKeyspaceLevelGc) return own;
    // Stores apply the cluster's safe point to every keyspace, and the cluster's collector may ignore this keyspace's.
    const ofCluster = await pd.getGcSafePoint(options);
    return ofCluster > own ? ofCluster : own;
  };
  const etcd = pdEtcdOf(pd);
  const announced = async (options: PdCallOptions | undefined): Promise<bigint> => {
    try {
      return etcd === undefined ? 0n : await announcedSafePoint(etcd, options);
    } catch (error) {
      // A proxy in front of PD may not serve etcd's API. No collector can announce through it either.
      if (error instanceof PdError && error.kind !== 'unreachable') return 0n;
      throw error;
    }
  };
  return {
    async txnSafePoint(options) {
      try {
        if (hasStates) return await fromState(options);
      } catch (error) {
        if (!(error instanceof PdError && error.kind === 'unimplemented')) throw error;
        hasStates = false;
      }
      const [applied, next] = await Promise.all([pd.getGcSafePoint(options), announced(options)]);
      return next > applied ? next : applied;
    },
  };
}
