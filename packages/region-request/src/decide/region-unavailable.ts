import { RegionUnavailableError } from '@tikv-client/errors';
import type { Region, Replica, ReplicaSelector } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';

/** Builds the error that explains, for each store, why its replica is unusable. The leader comes first. */
export function regionUnavailable(
  region: Region,
  selector: ReplicaSelector | undefined,
  rpc: Partial<Pick<StoreRpc, 'lastError' | 'obstacle'>>,
): RegionUnavailableError {
  const problems = region.replicas.map((replica, index) => {
    const { id, address } = replica.store;
    return {
      storeId: id,
      address,
      problem: problemOf(replica, selector?.errorsOf(index) ?? [], rpc.lastError?.(address) ?? rpc.obstacle?.(address)),
      index,
    };
  });
  const leaderFirst = problems.sort((a, b) => Number(b.index === region.leader) - Number(a.index === region.leader));
  return new RegionUnavailableError(
    region.id,
    leaderFirst.map(({ storeId, address, problem }) => ({ storeId, address, problem })),
  );
}

function problemOf({ store, storeEpoch }: Replica, errors: readonly string[], lastError: string | undefined): string {
  if (store.state === 'tombstone') return 'has been removed';
  if (store.liveness !== 'reachable') {
    return `cannot be reached${lastError === undefined ? '' : `: ${lastError}`}`;
  }
  if (errors.length > 0) return `answered ${errors.join(', ')}`;
  return store.failEpoch === storeEpoch ? 'is not the leader' : 'has failed since the region was looked up';
}
