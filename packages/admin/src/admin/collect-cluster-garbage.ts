import { createModeRequester } from '@tikv-client/connection/internal';
import type { ModeParts } from '@tikv-client/connection/internal';
import { jsonReady } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import { createTxnClient } from '@tikv-client/txnkv';
import type { ResolvedLocks } from '@tikv-client/txnkv';
import { ClusterGc } from './cluster-gc.js';
import type { ClusterGcPd } from './cluster-gc.js';

/** Options of `admin.collectGarbage`. */
export interface CollectGarbageOptions extends CallOptions {
  /**
   * Also advances the safe points of other keyspaces that have their own (`gc_management_type: keyspace_level`), as far as their
   * barriers allow. Without it, the lowest of those safe points limits the collection. @default false
   */
  readonly allKeyspaces?: boolean | undefined;
  /**
   * Announces the new safe point to readers, and waits this many milliseconds before resolving locks and advancing the
   * GC safe point. Clients trust a cached safe point for 90 s, so a wait of 100,000 ms makes an unprotected read fail
   * instead of missing versions. There is no wait if the safe point does not move. @default 0
   */
  readonly graceMs?: number | undefined;
}

/** The result of a cluster-wide garbage collection, with the numbers of regions scanned and locks resolved. */
export interface ClusterGcResult extends ResolvedLocks {
  /** The cluster's GC safe point: stores may drop versions that were overwritten or deleted before it. */
  readonly safePoint: bigint;
  /** The barrier, service or keyspace that held the safe point below the target; undefined if none did. */
  readonly blockedBy: string | undefined;
}

export interface ClusterGcParts {
  readonly pd: ClusterGcPd & { getTimestamp(options?: CallOptions): Promise<bigint> };
  readonly modeParts: ModeParts;
  /** Runs after the transaction safe point has moved, and before locks are resolved. */
  readonly afterTxnSafePoint?: ((safePoint: bigint) => Promise<void>) | undefined;
}

/** Resolves the old locks of the whole cluster, whatever their keyspace, and then moves the safe point that stores read. */
export async function collectClusterGarbage(
  { pd, modeParts, afterTxnSafePoint }: ClusterGcParts,
  target: bigint,
  { allKeyspaces = false, ...options }: Omit<CollectGarbageOptions, 'graceMs'>,
): Promise<ClusterGcResult> {
  // A requester that adds no keyspace prefix can reach the keys of every keyspace. API v2 stores accept such lock
  // requests, because TiDB's GC worker sends them.
  const { requester, cache } = createModeRequester('txn', { ...modeParts, apiVersion: 'v1', keyspaceId: undefined });
  const { clock, random, logger } = modeParts.cacheDeps;
  const { redactKeys, backoffWeight } = modeParts.requester;
  const everyKeyspace = createTxnClient(
    { redactKeys, backoffWeight },
    { requester, oracle: pd, clock, random, logger, confirmApiVersion: modeParts.confirmApiVersion },
  );
  try {
    const gc = new ClusterGc(
      pd,
      (keyspaceId) => allKeyspaces || keyspaceId === modeParts.keyspaceId,
      afterTxnSafePoint,
    );
    const { regions, locks, safePoint } = await everyKeyspace.collectGarbage(gc, target, options);
    return jsonReady({ regions, locks, safePoint, blockedBy: gc.blockedBy });
  } finally {
    await everyKeyspace.close();
    cache.close();
  }
}
