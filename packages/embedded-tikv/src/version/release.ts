/** The TiKV and PD versions that the cluster can imitate, oldest first. */
export const tikvVersions = ['6.5', '7.1', '7.5', '8.1', '8.5', 'main'] as const;

/** A release series, meaning its last patch release, or the main branch. */
export type TikvVersion = (typeof tikvVersions)[number];

/**
 * How one version of TiKV and PD behaves where the versions differ. Stores and PD branch on these flags, not on the
 * version number.
 */
export interface Release {
  readonly name: TikvVersion;
  /** The version that stores and PD report. */
  readonly version: string;

  /** `PessimisticRollback` without keys removes the transaction's locks in the whole region. Otherwise it panics. */
  readonly rollsBackWithoutKeys: boolean;
  /** `ScanLock` returns in-memory pessimistic locks too. */
  readonly scansMemoryLocks: boolean;
  /** `ScanLock` lists both the stored and the in-memory lock of a key. Otherwise it lists the stored one. */
  readonly repeatsScannedLocks: boolean;
  /** `Prewrite` checks `for_update_ts_constraints`. Otherwise it ignores the field. */
  readonly checksForUpdateTsConstraints: boolean;
  /**
   * Stores never recognise a pessimistic lock as stale. A fair lock request that arrives after its transaction's commit
   * leaves a lock, and rolling that lock back panics.
   */
  readonly trustsPessimisticLocks: boolean;
  /** Committing a pessimistic lock writes a `Lock` record. Otherwise it only removes the lock. */
  readonly commitsPessimisticLocks: boolean;
  /** Responses have no `txn_lock_not_found`, `debug_info` or `has_overlapped_rollback`. */
  readonly omitsMvccDetails: boolean;
  /** The error for a raw batch write without keys. */
  readonly emptyWriteError: string;
  /** Stores remember recently committed transactions, to recognise a late duplicate of a prewrite. */
  readonly hasTxnStatusCache: boolean;
  /** Stores serve `BroadcastTxnStatus`. */
  readonly hasBroadcastTxnStatus: boolean;
  /** Stores attach health feedback to `BatchCommands` responses. */
  readonly attachesHealthFeedback: boolean;
  /** Stores serve `GetHealthFeedback`. */
  readonly hasGetHealthFeedback: boolean;
  /** Stores serve `Flush` and `BufferBatchGet`. */
  readonly hasPipelinedTransactions: boolean;
  readonly hasSharedLocks: boolean;
  /** Stores reject a request whose context names another cluster. */
  readonly checksClusterId: boolean;
  /** Stores read `busy_threshold_ms`. */
  readonly checksBusyThreshold: boolean;
  /** A leader serves a stale read above its safe timestamp as an ordinary read. Otherwise it responds with `DataIsNotReady`. */
  readonly servesStaleReadsAsLeader: boolean;
  /** Stores read `override_priority` of the resource control context, and panic above 16. */
  readonly readsOverridePriority: boolean;
  /** A request for another peer gets `MismatchPeerId`. Otherwise the region error has only a message. */
  readonly hasMismatchPeerId: boolean;
  /** `Get` and `BatchGet` read `need_commit_ts`. */
  readonly returnsCommitTs: boolean;
  /** `TxnHeartBeat` reads `min_commit_ts`. */
  readonly heartbeatPushesMinCommitTs: boolean;
  /** `RawCompareAndSwap` reads `delete`. Otherwise it writes the request's value. */
  readonly hasCompareAndDelete: boolean;
  /** A `TxnHeartBeat` response has `exec_details_v2.ru_v2`, by which clients recognise a recent build of the main branch. */
  readonly reportsRuV2: boolean;
  /** What a store does by default when a request would raise `max_ts` above its limit. With `none` it accepts the timestamp. */
  readonly onInvalidMaxTs: 'none' | 'error' | 'panic';

  /**
   * Stores serve `EventFeedV2`, read `deregister`, and accept a region under several request ids on one stream.
   * Otherwise every request subscribes to a region, and must have the same `ticdc_version` as the stream's first
   * request.
   */
  readonly hasEventFeedV2: boolean;
  /** The CDC service reads `start_key` and `end_key`. Otherwise it sends the whole region. */
  readonly filtersFeedByRange: boolean;
  /**
   * Only locks in a CDC subscription's range hold back its resolved timestamp. Otherwise all locks in the region do.
   */
  readonly resolvesFeedByRange: boolean;
  /** For the CDC service, a lock ends only with a commit or rollback record, not when it is deleted. */
  readonly feedIgnoresLockDeletions: boolean;
  /** The CDC service sends an empty row for the commit of a key that was only locked. */
  readonly sendsEmptyFeedRows: boolean;
  /** The CDC service reports an exhausted memory quota as `congested`. Otherwise it reports `region_not_found`. */
  readonly reportsCongestion: boolean;
  /** The CDC service rejects subscriptions with `server_is_busy` while too many incremental scans are pending. */
  readonly limitsPendingScans: boolean;

  /** PD serves the resource manager, and stores read the resource group of a request. */
  readonly hasResourceControl: boolean;
  /** PD reports a missing resource group with an error code. Otherwise the text is "resource group not found". */
  readonly hasResourceGroupErrorCodes: boolean;
  /** Each keyspace has its own resource groups. Otherwise PD ignores the keyspace of a request. */
  readonly hasKeyspaceResourceGroups: boolean;
  /** A burst limit of -2 lets a group exceed its rate moderately. Otherwise every negative limit means unlimited. */
  readonly hasModeratedBursts: boolean;
  /** Request unit (RU) costs include a cost per batch. */
  readonly hasBatchUnitCosts: boolean;
  /** PD serves GC states: `GetGCState`, the transaction safe point and GC barriers. */
  readonly hasGcStates: boolean;
  /** PD serves the safe points of keyspaces (`UpdateGCSafePointV2` and the related RPCs). */
  readonly hasKeyspaceSafePoints: boolean;
  readonly hasGetClusterInfo: boolean;
  readonly hasGetMinTs: boolean;
  /** PD serves `BatchScanRegions` and `QueryRegion`. */
  readonly hasBatchedRegionQueries: boolean;
  /** PD followers respond to region queries that allow it. */
  readonly followersServeRegions: boolean;
  readonly hasMetaStorage: boolean;
  readonly hasMetaStorageDelete: boolean;
  /** PD has the HTTP API for keyspaces and `UpdateKeyspaceState`. Otherwise `DEFAULT` is the only keyspace. */
  readonly managesKeyspaces: boolean;
  readonly hasGetAllKeyspaces: boolean;
  readonly hasLoadKeyspaceById: boolean;
  /** PD's errors about keyspaces start with a code. */
  readonly hasKeyspaceErrorCodes: boolean;
  /** The config of `DEFAULT` has `region_bound_type`. Otherwise it is empty. */
  readonly hasRegionBoundType: boolean;
  /** The kinds of keys for which PD splits regions at the boundaries of each keyspace. */
  readonly keyspaceSplits: readonly ('raw' | 'txn')[];
  /** `/pd/api/v1/min-resolved-ts` reads the parameter `scope` and lists stores. */
  readonly scopesMinResolvedTs: boolean;
  /** Scatter responses have `failed_regions_id`. */
  readonly reportsFailedScatters: boolean;
  /** How far ahead PD persists its time, in ms (`tso-save-interval`). A new leader starts at the end of that window. */
  readonly tsoSaveIntervalMs: number;
}

const v6_5: Release = {
  name: '6.5',
  version: '6.5.12',
  rollsBackWithoutKeys: false,
  scansMemoryLocks: false,
  repeatsScannedLocks: false,
  checksForUpdateTsConstraints: false,
  trustsPessimisticLocks: true,
  commitsPessimisticLocks: true,
  omitsMvccDetails: true,
  emptyWriteError: 'an empty requets',
  hasTxnStatusCache: false,
  hasBroadcastTxnStatus: false,
  attachesHealthFeedback: false,
  hasGetHealthFeedback: false,
  hasPipelinedTransactions: false,
  hasSharedLocks: false,
  checksClusterId: false,
  checksBusyThreshold: false,
  servesStaleReadsAsLeader: false,
  readsOverridePriority: false,
  hasMismatchPeerId: false,
  returnsCommitTs: false,
  heartbeatPushesMinCommitTs: false,
  hasCompareAndDelete: false,
  reportsRuV2: false,
  onInvalidMaxTs: 'none',
  hasEventFeedV2: false,
  filtersFeedByRange: false,
  resolvesFeedByRange: false,
  feedIgnoresLockDeletions: false,
  sendsEmptyFeedRows: false,
  reportsCongestion: false,
  limitsPendingScans: false,
  hasResourceControl: false,
  hasResourceGroupErrorCodes: false,
  hasKeyspaceResourceGroups: false,
  hasModeratedBursts: false,
  hasBatchUnitCosts: false,
  hasGcStates: false,
  hasKeyspaceSafePoints: false,
  hasGetClusterInfo: false,
  hasGetMinTs: false,
  hasBatchedRegionQueries: false,
  followersServeRegions: false,
  hasMetaStorage: false,
  hasMetaStorageDelete: false,
  managesKeyspaces: false,
  hasGetAllKeyspaces: false,
  hasLoadKeyspaceById: false,
  hasKeyspaceErrorCodes: false,
  hasRegionBoundType: false,
  keyspaceSplits: [],
  scopesMinResolvedTs: false,
  reportsFailedScatters: false,
  tsoSaveIntervalMs: 3000,
};

const v7_1: Release = {
  ...v6_5,
  name: '7.1',
  version: '7.1.6',
  filtersFeedByRange: true,
  checksForUpdateTsConstraints: true,
  commitsPessimisticLocks: false,
  checksBusyThreshold: true,
  hasResourceControl: true,
  hasGetClusterInfo: true,
  hasMetaStorage: true,
  managesKeyspaces: true,
  keyspaceSplits: ['raw', 'txn'],
};

const v7_5: Release = {
  ...v7_1,
  name: '7.5',
  version: '7.5.7',
  hasEventFeedV2: true,
  hasBatchUnitCosts: true,
  trustsPessimisticLocks: false,
  hasTxnStatusCache: true,
  hasKeyspaceSafePoints: true,
  hasGetMinTs: true,
  hasGetAllKeyspaces: true,
  scopesMinResolvedTs: true,
  servesStaleReadsAsLeader: true,
  readsOverridePriority: true,
  hasMismatchPeerId: true,
  tsoSaveIntervalMs: 5000,
};

const v8_1: Release = {
  ...v7_5,
  name: '8.1',
  version: '8.1.2',
  emptyWriteError: 'an empty request',
  limitsPendingScans: true,
  rollsBackWithoutKeys: true,
  scansMemoryLocks: true,
  repeatsScannedLocks: true,
  attachesHealthFeedback: true,
  hasPipelinedTransactions: true,
  checksClusterId: true,
  followersServeRegions: true,
  hasMetaStorageDelete: true,
  tsoSaveIntervalMs: 3000,
};

const v8_5: Release = {
  ...v8_1,
  name: '8.5',
  version: '8.5.7',
  repeatsScannedLocks: false,
  hasBroadcastTxnStatus: true,
  hasGetHealthFeedback: true,
  hasSharedLocks: true,
  returnsCommitTs: true,
  heartbeatPushesMinCommitTs: true,
  onInvalidMaxTs: 'error',
  resolvesFeedByRange: true,
  feedIgnoresLockDeletions: true,
  sendsEmptyFeedRows: true,
  reportsCongestion: true,
  hasBatchedRegionQueries: true,
  reportsFailedScatters: true,
  tsoSaveIntervalMs: 5000,
};

const main: Release = {
  ...v8_5,
  name: 'main',
  version: '9.0.0-beta.2',
  hasCompareAndDelete: true,
  reportsRuV2: true,
  omitsMvccDetails: false,
  onInvalidMaxTs: 'panic',
  hasResourceGroupErrorCodes: true,
  hasKeyspaceResourceGroups: true,
  hasModeratedBursts: true,
  hasGcStates: true,
  hasLoadKeyspaceById: true,
  hasKeyspaceErrorCodes: true,
  hasRegionBoundType: true,
  keyspaceSplits: ['txn'],
};

/** The releases by name. Each is defined above by what changed since the release before it. */
export const releases: Readonly<Record<TikvVersion, Release>> = {
  '6.5': v6_5,
  '7.1': v7_1,
  '7.5': v7_5,
  '8.1': v8_1,
  '8.5': v8_5,
  main,
};

/** Finds a release by its name (`8.5`) or by the version that it reports (`8.5.7`), with or without a leading `v`. */
export function findRelease(text: string): Release | undefined {
  const wanted = text.replace(/^v(?=\d)/, '');
  return Object.values(releases).find(({ name, version }) => wanted === name || wanted === version);
}
