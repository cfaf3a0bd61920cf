import type { AttemptInterceptor, OpenedClient, RawTarget } from '@tikv-client/workloads';
import { pairsOf } from '@tikv-client/workloads/internal';
import type { ChannelTls, TikvClient, TikvClientDeps } from 'tikv-client';
import { txnTargetOf } from './client-txn-target.js';
import type { CallTiming } from './client-txn-target.js';
import { wirePrefix } from './wire-key.js';

/** The address of a TiKV cluster and the keyspace to use. */
export interface ClusterAddress {
  /** The `host:port` addresses of PD. */
  readonly pd: readonly string[];
  /** TiKV's API version. */
  readonly apiVersion: 1 | 2;
  /** The keyspace, with API version 2. */
  readonly keyspace: string | undefined;
  /** The TLS options. Without them, connections are in plain text. */
  readonly tls?: ChannelTls | undefined;
}

/** Connects to a cluster, importing the TiKV client on demand. */
export async function openClient(
  { pd, apiVersion, keyspace, tls }: ClusterAddress,
  options: {
    readonly interceptors: readonly AttemptInterceptor[];
    readonly atomic: boolean;
    readonly timeoutMs: number;
  },
  deps: Pick<TikvClientDeps, 'clock' | 'random' | 'transport' | 'http' | 'logger'> = {},
): Promise<OpenedClient> {
  const { createTikvClient } = await import('tikv-client');
  const { interceptors, atomic, timeoutMs } = options;
  // For API version 1, let the client detect the version, so that stores with TTL enabled work too.
  const version = apiVersion === 2 ? { apiVersion: 'v2' as const, keyspace } : {};
  const client = await createTikvClient(
    { pd: [...pd], timeoutMs, raw: { atomic }, tls, ...version },
    { ...deps, interceptors },
  );
  return {
    raw: rawTargetOf(client),
    txn: txnTargetOf(client),
    feed: { watch: (prefix, { after, signal }) => client.txn.watch({ prefix }, { after, signal, progress: true }) },
    rawWirePrefix: wirePrefix('raw', client.keyspace?.id),
    backoffs: () => client.debugSnapshot().retries.backoffs,
    close: async () => client.close(),
  };
}

/** Adapts a TiKV client's raw API to the `RawTarget` that workloads use. */
export function rawTargetOf({ raw }: Pick<TikvClient, 'raw'>, timing: CallTiming = {}): RawTarget {
  return {
    get: (key) => raw.get(key, timing),
    put: (key, value) => raw.put(key, value, timing),
    delete: (key) => raw.delete(key, timing),
    async compareAndSwap(key, previous, value) {
      const result = await raw.compareAndSwap(key, { previous, value }, timing);
      return { swapped: result.swapped, found: result.previous };
    },
    scan: (start, end, limit) => raw.scan({ start, end }, { limit, ...timing }),
    reverseScan: (start, end, limit) => raw.reverseScan({ start, end }, { limit, ...timing }),
    batchGet: async (keys) => pairsOf(keys, await raw.batchGet(keys, timing)),
    batchPut: (pairs) => raw.batchPut(pairs, timing),
    deleteRange: (start, end) => raw.deleteRange({ start, end }, timing),
  };
}
