import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterDeps, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import type { Scenario, World } from '@tikv-client/simulator';
import { BrokenHistory } from './broken-history.js';
import type { ScenarioOptions } from './scenario-options.js';

/** Starts a cluster of the version that the simulation was asked to run. */
export type StartCluster = (options: EmbeddedClusterOptions, deps: EmbeddedClusterDeps) => Promise<EmbeddedCluster>;

const limitMs = 600_000;
const maxShownViolations = 5;

/**
 * A scenario on an embedded TiKV cluster. Besides its own checks, it fails with `BrokenHistory` if a store received a
 * request that panics TiKV or that raises `max_ts` above PD's time. That takes precedence over any other failure of the
 * run, which is probably its consequence.
 */
export function tikvScenario(
  name: string,
  { tikvVersion }: ScenarioOptions,
  run: (world: World, startCluster: StartCluster) => Promise<void>,
): Scenario {
  return {
    name,
    limitMs,
    async run(world) {
      const clusters: EmbeddedCluster[] = [];
      try {
        await run(world, async (options, deps) => {
          const cluster = await createEmbeddedCluster({ ...options, version: tikvVersion }, deps);
          clusters.push(cluster);
          return cluster;
        });
      } finally {
        for (const cluster of clusters) assertNoViolations(cluster);
      }
    },
  };
}

function assertNoViolations(cluster: EmbeddedCluster): void {
  const violations = cluster.violations();
  if (violations.length === 0) return;
  const lines = violations
    .slice(0, maxShownViolations)
    .map(({ kind, storeId, command, message }) => `${kind}: ${command} at store ${storeId}: ${message}`);
  throw new BrokenHistory([`violated: stores received ${violations.length} unsafe requests`, ...lines].join('\n'));
}
