import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdCluster, EtcdClusterOptions } from '@tikv-client/etcd-raft';
import type { Random } from '@tikv-client/runtime';
import { faultKinds } from '../plan/fault.js';
import type { SimulationOptions } from '../run/options.js';
import { checkShape, resolveSettings } from '../run/settings.js';
import type { System } from '../run/system.js';
import { simulate } from '../search/simulate.js';
import type { SimulationResult } from '../search/simulate.js';
import { etcdProtocol } from './etcd-protocol.js';

/** The options of `simulateEtcd`. */
export interface EtcdSimulationOptions<State = undefined> extends SimulationOptions<EtcdClient, State> {
  /** The options of every client that the simulation creates. */
  readonly client?: Omit<EtcdClientOptions, 'endpoints' | 'tls'> | undefined;
  /** The options of the embedded cluster. @default three members */
  readonly cluster?: Omit<EtcdClusterOptions, 'engine' | 'tls'> | undefined;
}

/**
 * Runs an application as several processes on a simulated etcd cluster: once without faults, and then with the faults
 * of each seed.
 * @throws `SimulationError` at the first run that fails, and `ConfigError` for an invalid option or fake timers.
 */
export async function simulateEtcd<State = undefined>(
  options: EtcdSimulationOptions<State>,
): Promise<SimulationResult> {
  checkShape(options, { client: ['endpoints', 'tls'], cluster: ['engine', 'tls'] });
  const system: System<EtcdClient> = {
    faults: faultKinds.filter((kind) => kind !== 'split'),
    timeoutMs: options.client?.timeoutMs ?? 10_000,
    protocol: etcdProtocol,
    async start({ clock, random, network }) {
      const cluster = await createEtcdCluster(
        { members: 3, ...options.cluster },
        { clock, random: random.fork('cluster'), transport: network },
      );
      return {
        endpoints: cluster.endpoints,
        connect: async (deps) => createEtcdClient({ ...options.client, endpoints: cluster.endpoints }, deps),
        disturb: (_kind, _request, choice) => changeLeader(cluster, choice),
      };
    },
  };
  return await simulate(resolveSettings(system, options));
}

async function changeLeader(cluster: EtcdCluster, random: Random): Promise<string | undefined> {
  const followers = cluster.members.filter(({ name }) => name !== cluster.leader?.name);
  if (followers.length === 0) return undefined;
  const { name } = followers[random.below(followers.length)]!;
  // A transfer fails if another one overtakes it.
  return cluster.transferLeader(name).then(
    () => `${name} becomes the cluster's leader`,
    () => undefined,
  );
}
