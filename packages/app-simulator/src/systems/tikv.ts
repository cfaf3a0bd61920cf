import { createEmbeddedCluster, tikvFault } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
import type { TikvClient, TikvClientOptions } from 'tikv-client';
import { faultKinds } from '../plan/fault.js';
import type { SimulationOptions } from '../run/options.js';
import { checkShape, resolveSettings } from '../run/settings.js';
import type { Cluster, System } from '../run/system.js';
import { simulate } from '../search/simulate.js';
import type { SimulationResult } from '../search/simulate.js';
import { tikvProtocol } from './tikv-protocol.js';

/** With the embedded cluster's own defaults, two thirds of a run's events would be ticks. */
const slowTicks = { tickMs: 500, electionTimeoutMs: 2_000 };

/** The options of `simulateTikv`. */
export interface TikvSimulationOptions<State = undefined> extends SimulationOptions<TikvClient, State> {
  /** The options of every client that the simulation creates. */
  readonly client?: Omit<TikvClientOptions, 'pd' | 'tls'> | undefined;
  /** The options of the embedded cluster. @default three stores, with `tickMs` 500 and `electionTimeoutMs` 2000 */
  readonly cluster?: Omit<EmbeddedClusterOptions, 'addressing' | 'tls'> | undefined;
}

/**
 * Runs an application as several processes on a simulated TiKV cluster: once without faults, and then with the faults
 * of each seed.
 * @throws `SimulationError` at the first run that fails, and `ConfigError` for an invalid option or fake timers.
 */
export async function simulateTikv<State = undefined>(
  options: TikvSimulationOptions<State>,
): Promise<SimulationResult> {
  checkShape(options, { client: ['pd', 'tls'], cluster: ['addressing', 'tls'] });
  // A client that knows the API version does not have to probe every store for it.
  const apiVersion = (options.cluster?.apiVersion ?? options.cluster?.enableTtl) === undefined ? 'v1' : undefined;
  const system: System<TikvClient> = {
    faults: faultKinds,
    timeoutMs: options.client?.timeoutMs ?? 30_000,
    protocol: tikvProtocol,
    async start({ clock, random, network }) {
      const cluster = await createEmbeddedCluster(
        { ...slowTicks, ...options.cluster, addressing: 'name' },
        { clock, random: random.fork('cluster'), listener: network },
      );
      return {
        endpoints: cluster.pdEndpoints,
        connect: (deps) => createTikvClient({ apiVersion, ...options.client, pd: cluster.pdEndpoints }, deps),
        disturb: regionFaults(cluster),
      };
    },
  };
  return await simulate(resolveSettings(system, options));
}

function regionFaults(cluster: EmbeddedCluster): Cluster<TikvClient>['disturb'] {
  return async (kind, request, random) => {
    const isBoundary = (key: Uint8Array): boolean =>
      cluster.regions().some(({ startKey }) => Buffer.compare(startKey, key) === 0);
    const keys = (request.regionKeys?.() ?? []).filter((key) => kind !== 'split' || !isBoundary(key));
    if (keys.length === 0) return undefined;
    const limits = { keys, storeIds: cluster.stores.map(({ id }) => id), pds: 1, methods: [] };
    const fault = tikvFault(kind === 'split' ? 'split' : 'transfer-leader').draw(random, limits);
    // A region rejects the change while another is in progress, or if no other replica can lead.
    return fault.perform(cluster).then(
      () => fault.text,
      () => undefined,
    );
  };
}
