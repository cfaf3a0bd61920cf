import type { FaultableCluster } from '../faults/catalogue/tikv-fault.js';

/** The cluster methods that the admin API uses. `EmbeddedCluster` implements them. */
export interface AdminTarget extends Omit<FaultableCluster, 'splitRegion'> {
  splitRegion(at: Uint8Array | { readonly regionId: bigint; readonly keys: readonly Uint8Array[] }): Promise<unknown>;
  restartStore(id: bigint): Promise<void>;
  debugSnapshot(): object;
}
