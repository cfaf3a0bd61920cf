import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import type { ApiVersion, Clock, TikvClient } from 'tikv-client';
import { Simulated } from '../hostile/simulated.js';
import { commandFor } from './run-command.js';
import type { Tikv } from './run-command.js';

/** A client and the command, connected to one cluster on simulated time. */
export interface SimulatedSetup {
  readonly cluster: EmbeddedCluster;
  readonly client: TikvClient;
  readonly clock: Clock;
  readonly tikv: Tikv;
}

/** Runs a test on simulated time. Dumps must use stdin and stdout, because the clock does not wait for files. */
export async function onSimulatedTime(
  options: EmbeddedClusterOptions & { apiVersion?: ApiVersion },
  body: (setup: SimulatedSetup) => Promise<void>,
): Promise<void> {
  const sim = await Simulated.start({ stores: 1, gcLifeTimeMs: Infinity, ...options });
  const { clock, cluster, network } = sim;
  const { apiVersion = 'v1' } = options;
  const run = commandFor(`tikv://${cluster.pdEndpoints.join(',')}?apiVersion=${apiVersion}`);
  const deps = { clock, transport: network.from('command'), random: sim.random.fork('command') };
  const tikv: Tikv = async (args, more) => run(args, { ...more, deps: { ...deps, ...more?.deps } });
  await sim.run(body({ cluster, client: await sim.client({ apiVersion }), clock, tikv }));
}
