import { checkSharedDeps, discoverCluster } from '@tikv-client/connection/internal';
import type { CallOptions } from '@tikv-client/runtime';
import { depNames } from './deps.js';
import type { TikvClientDeps } from './deps.js';
import { resolveTikvClientOptions } from './options.js';
import type { TikvClientOptions } from './options.js';
import { TikvClient } from './tikv-client.js';

/**
 * Connects to a TiKV cluster, given options or a connection URL such as `tikv://pd1,pd2?keyspace=shop`.
 * `callOptions` apply only to connecting, and its `timeoutMs` overrides that of `options`.
 *
 * @example
 * ```ts
 * await using client = await createTikvClient({ pd: '127.0.0.1:2379' });
 * await client.runTransaction(async (txn) => txn.put('greeting', 'hello'));
 * ```
 *
 * @throws ConfigError for an invalid option, a mismatched API version, or a missing or disabled keyspace
 * @throws ClusterMismatchError if the endpoints belong to different clusters
 * @throws PdError or DeadlineExceededError if no PD member responds in time
 */
export async function createTikvClient(
  options: TikvClientOptions | string | URL,
  deps: TikvClientDeps = {},
  callOptions?: CallOptions,
): Promise<TikvClient> {
  const resolved = resolveTikvClientOptions(options);
  checkSharedDeps(deps, depNames);
  return discoverCluster(
    resolved,
    deps,
    callOptions,
    ({ pd, apiVersion, keyspace, environment }) =>
      new TikvClient(pd, apiVersion, keyspace, resolved, { ...deps, ...environment }),
  );
}
