import { PdError } from '@tikv-client/errors';
import type { PdClient } from '@tikv-client/pd-client';
import type { SafePointSource } from '@tikv-client/txnkv';

/**
 * The transaction safe point as PD's GC state has it, of the keyspace or else of the cluster. A PD without GC states is asked for
 * its GC safe point from then on: that comes later, but nothing below it can be read for sure.
 */
export function gcSafePoint(
  pd: Pick<PdClient, 'getGcState' | 'getGcSafePoint'>,
  keyspaceId: number | undefined,
): SafePointSource {
  let hasStates = true;
  const fromState: SafePointSource['txnSafePoint'] = async (options) => {
    const state = await pd.getGcState(keyspaceId, options);
    if (keyspaceId === undefined || state?.isKeyspaceLevelGc !== true) return state?.txnSafePoint;
    // Stores apply the cluster's safe point to every keyspace, and its collector may ignore the safe point of this one.
    const ofCluster = await pd.getGcSafePoint(options);
    return ofCluster > state.txnSafePoint ? ofCluster : state.txnSafePoint;
  };
  return {
    async txnSafePoint(options) {
      try {
        if (hasStates) return await fromState(options);
      } catch (error) {
        if (!(error instanceof PdError && error.kind === 'unimplemented')) throw error;
        hasStates = false;
      }
      return pd.getGcSafePoint(options);
    },
  };
}
