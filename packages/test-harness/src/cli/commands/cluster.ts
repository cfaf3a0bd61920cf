import { once } from 'node:events';
import { clusterSettings } from '../../config/settings.js';
import { plural } from '../../report/headline.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { UsageError } from '../usage-error.js';

export const clusterCommand: CommandDefinition<typeof clusterSettings> = {
  name: 'cluster',
  summary: 'Start an in-memory TiKV or etcd cluster',
  description:
    'Start an embedded TiKV or etcd cluster, print its address, and run until interrupted. Data is kept in memory.',
  args: { '<tikv|etcd>': 'Kind of cluster to start' },
  examples: ['cluster tikv', 'cluster etcd --members 5'],
  settings: clusterSettings,
  plan(invocation) {
    const [system] = invocation.args;
    if (system !== 'tikv' && system !== 'etcd') throw new UsageError(`cluster: choose tikv or etcd, not ${system}`);
    if (system === 'etcd')
      rejectFlags(invocation.config, clusterSettings, { 'cluster.apiVersion': 'applies only to TiKV' });
    return { kind: 'tool', execute: () => serve(system, invocation) };
  },
};

async function serve(system: 'tikv' | 'etcd', { config, io }: Invocation<typeof clusterSettings>): Promise<number> {
  const { 'cluster.members': members, 'cluster.apiVersion': apiVersion } = config.values;
  const cluster = system === 'tikv' ? await startTikv(members, apiVersion) : await startEtcd(members);
  io.print(cluster.address);
  io.printStatus(`running ${plural(members, system === 'tikv' ? 'store' : 'member')} in memory; press Ctrl-C to stop`);
  if (!io.signal.aborted) await once(io.signal, 'abort');
  await cluster.close();
  return 0;
}

interface Started {
  readonly address: string;
  close(): Promise<void>;
}

async function startTikv(stores: number, apiVersion: '1' | '2'): Promise<Started> {
  const { createEmbeddedCluster } = await import('@tikv-client/embedded-tikv');
  const cluster = await createEmbeddedCluster({ stores, apiVersion: apiVersion === '1' ? 'v1' : 'v2' });
  return { address: `tikv://${cluster.pdEndpoints.join(',')}`, close: () => cluster.close() };
}

async function startEtcd(members: number): Promise<Started> {
  const { createEtcdCluster } = await import('@tikv-client/etcd-raft');
  const cluster = await createEtcdCluster({ members });
  return { address: `etcd://${cluster.endpoints.join(',')}`, close: () => cluster.close() };
}
