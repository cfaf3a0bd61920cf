import { commands } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import type { StoreFeatures } from '@tikv-client/region-request';
import type { StoreRpc } from '@tikv-client/rpc';
import type { CallLimits } from '@tikv-client/runtime';
import { rowStores } from './row-stores.js';

interface PipelinedStatus {
  readonly startTs: bigint;
  readonly commitTs: bigint;
  readonly minCommitTs: bigint;
  readonly state: 'ongoing' | 'committed' | 'rolledBack' | 'completed';
}

export type BroadcastStatus = (status: PipelinedStatus, limits: CallLimits) => Promise<void>;

/**
 * Broadcasts a pipelined transaction's status to the stores. A failed request to a store is ignored, because readers
 * can still check the primary key.
 */
export function broadcastStatus(
  pd: Pick<PdClient, 'getAllStores'>,
  rpc: Pick<StoreRpc, 'send'>,
  features: StoreFeatures,
): BroadcastStatus {
  return async ({ startTs, commitTs, minCommitTs, state }, { deadline, signal }) => {
    if (!(await features.has('statusBroadcast', { deadline, signal }))) return;
    const stores = await rowStores(pd, { deadline, signal });
    const rolledBack = commitTs === 0n && state !== 'ongoing';
    const status = { startTs, commitTs, minCommitTs, rolledBack, isCompleted: state === 'completed' };
    const notify = async (address: string): Promise<void> =>
      new Promise((resolve) => {
        const request = { txnStatus: [status] };
        rpc.send(address, commands.BroadcastTxnStatus, request, { deadline, signal }, () => resolve());
      });
    await Promise.all(stores.map(async ({ address }) => notify(address)));
  };
}
