import { keyspaceMethods, metaStorageMethods, pdMethods, resourceManagerMethods } from '@tikv-client/kvproto';
import type { Release } from '../../version/release.js';

/** The gRPC paths that a version of PD does not serve. Calls to them fail with `UNIMPLEMENTED`. */
export function missingMethods(release: Release): ReadonlySet<string> {
  const groups: readonly (readonly [isServed: boolean, methods: readonly { readonly path: string }[]])[] = [
    [release.hasGetClusterInfo, [pdMethods.GetClusterInfo]],
    [release.hasGetMinTs, [pdMethods.GetMinTS]],
    [release.hasBatchedRegionQueries, [pdMethods.BatchScanRegions, pdMethods.QueryRegion]],
    [release.hasResourceControl, Object.values(resourceManagerMethods)],
    [release.hasMetaStorage, Object.values(metaStorageMethods)],
    [release.hasMetaStorageDelete, [metaStorageMethods.Delete]],
    [release.managesKeyspaces, [keyspaceMethods.UpdateKeyspaceState]],
    [release.hasGetAllKeyspaces, [keyspaceMethods.GetAllKeyspaces]],
    [release.hasLoadKeyspaceById, [keyspaceMethods.LoadKeyspaceByID]],
    [
      release.hasKeyspaceSafePoints,
      [
        pdMethods.GetGCSafePointV2,
        pdMethods.GetAllGCSafePointV2,
        pdMethods.UpdateGCSafePointV2,
        pdMethods.UpdateServiceSafePointV2,
      ],
    ],
    [
      release.hasGcStates,
      [
        pdMethods.GetGCState,
        pdMethods.GetAllKeyspacesGCStates,
        pdMethods.AdvanceTxnSafePoint,
        pdMethods.AdvanceGCSafePoint,
        pdMethods.SetGCBarrier,
        pdMethods.DeleteGCBarrier,
        pdMethods.SetGlobalGCBarrier,
        pdMethods.DeleteGlobalGCBarrier,
      ],
    ],
  ];
  return new Set(groups.flatMap(([isServed, methods]) => (isServed ? [] : methods.map(({ path }) => path))));
}
