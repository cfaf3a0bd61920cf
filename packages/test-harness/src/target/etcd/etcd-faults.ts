import type { EtcdCluster } from '@tikv-client/etcd-raft';
import type { TargetFault, TargetFaults } from '@tikv-client/workloads';

/** The faults of an embedded etcd cluster, by name. */
const catalogue: Readonly<Record<string, (cluster: EtcdCluster) => TargetFault>> = {
  'kill-leader': (cluster) => ({
    name: 'kill-leader',
    text: 'the leader is killed',
    lasts: true,
    async perform() {
      const { name } = cluster.leader ?? cluster.members[0]!;
      await cluster.killMember(name);
      return () => cluster.startMember(name);
    },
  }),
  'cut-off-leader': (cluster) => ({
    name: 'cut-off-leader',
    text: 'the leader is partitioned',
    lasts: true,
    async perform() {
      const { name } = cluster.leader ?? cluster.members[0]!;
      cluster.partitionMember(name);
      return () => cluster.healMember(name);
    },
  }),
  'cut-off-follower': (cluster) => ({
    name: 'cut-off-follower',
    text: 'a follower is partitioned',
    lasts: true,
    async perform() {
      const { leader, members } = cluster;
      const { name } = members.find((member) => member.name !== leader?.name) ?? members[0]!;
      cluster.partitionMember(name);
      return () => cluster.healMember(name);
    },
  }),
};

export const etcdFaultNames: readonly string[] = Object.keys(catalogue);

export function etcdFault(name: string, cluster: EtcdCluster): TargetFault {
  const make = catalogue[name];
  if (make === undefined) throw new RangeError(`unknown fault ${name}; available: ${etcdFaultNames.join(', ')}`);
  return make(cluster);
}

export function etcdFaults(cluster: EtcdCluster): TargetFaults {
  return { names: etcdFaultNames, draw: (name) => etcdFault(name, cluster) };
}
