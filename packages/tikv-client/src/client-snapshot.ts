import type { ChangeFeedSnapshot } from '@tikv-client/change-feed';
import type { ApiVersion, RetryCounts } from '@tikv-client/connection';
import type { PdClientSnapshot } from '@tikv-client/pd-client';
import type { RegionCacheSnapshot } from '@tikv-client/region-cache';
import type { GroupUse } from '@tikv-client/resource-control';
import type { StoreRpcSnapshot } from '@tikv-client/rpc';
import type { TxnClientSnapshot } from '@tikv-client/txnkv';

/** The current state of a client, as `debugSnapshot` returns it. */
export interface TikvClientSnapshot {
  readonly clusterId: bigint;
  readonly apiVersion: ApiVersion;
  /** Name of the keyspace, under API v2. */
  readonly keyspace: string | undefined;
  readonly retries: RetryCounts;
  readonly pd: PdClientSnapshot;
  /** The region cache of raw data. */
  readonly regions: RegionCacheSnapshot;
  readonly stores: StoreRpcSnapshot;
  /** This client's usage of each resource group, if `resourceControl` is enabled. */
  readonly resourceGroups: Readonly<Record<string, GroupUse>> | undefined;
  /** The open change feeds. */
  readonly feeds: readonly ChangeFeedSnapshot[];
  /** The state of transactions, once they have been used. */
  readonly txn: (TxnClientSnapshot & { readonly regions: RegionCacheSnapshot }) | undefined;
}
