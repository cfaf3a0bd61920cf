import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import type { ApiVersion } from '../peers.js';
import type { ComparedStore } from './compared-store.js';
import { StoreConnection } from './store-connection.js';

const hourMs = 3_600_000;

/** Starts an embedded cluster in which, as in the real one, only requests raise `max_ts`. */
export async function startImitatedStore(version: TikvVersion, api: ApiVersion): Promise<ComparedStore> {
  const timers = { safeTsIntervalMs: hourMs, cdcResolvedTsIntervalMs: hourMs, gcLifeTimeMs: Infinity };
  const cluster = await createEmbeddedCluster({ version, apiVersion: api, stores: 1, ...timers });
  const connection = await StoreConnection.open(cluster.pdEndpoints, api);
  return {
    name: `embedded ${version}`,
    connection,
    recover: () => {
      const panic = cluster.violations().find(({ kind }) => kind === 'panic');
      cluster.clearViolations();
      return Promise.resolve(panic?.message);
    },
    close: () => {
      connection.close();
      return cluster.close();
    },
  };
}
