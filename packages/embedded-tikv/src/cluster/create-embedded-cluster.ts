import { checkDeps } from '@tikv-client/errors';
import { EmbeddedCluster } from './embedded-cluster.js';
import type { EmbeddedClusterDeps } from './embedded-cluster.js';
import { depNames } from './cluster-options.js';
import type { EmbeddedClusterOptions } from './cluster-options.js';

/**
 * Starts a TiKV-compatible cluster in this process. PD, the stores and their regions are serving when the promise
 * resolves.
 *
 * @example
 * ```ts
 * await using cluster = await createEmbeddedCluster({ stores: 3 });
 * await using client = await createTikvClient({ pd: cluster.pdEndpoints });
 * ```
 *
 * @throws ConfigError for an invalid option, or the listener's error if an address cannot be bound
 */
export async function createEmbeddedCluster(
  options: EmbeddedClusterOptions = {},
  deps: EmbeddedClusterDeps = {},
): Promise<EmbeddedCluster> {
  checkDeps(deps, depNames);
  return EmbeddedCluster.start(options, deps);
}
