// A replicated state machine on Raft, and the etcd-v3-compatible store built on it.
export { engineFamilies, EtcdStore } from '@tikv-client/etcd-server';
export type {
  EtcdServiceOptions,
  EtcdServices,
  Passwords,
  StoreDeps,
  StoreObserver,
  StoreResult,
} from '@tikv-client/etcd-server';
export type { ClusterMember, EtcdCluster } from './cluster/etcd-cluster.js';
export type { EtcdClusterOptions } from './cluster/cluster-options.js';
export type { ClusterClientTls } from './cluster/cluster-tls.js';
export type { PartitionDirection } from './cluster/peer-network.js';
export { createEtcdCluster } from './cluster/create-etcd-cluster.js';
export type { EtcdClusterDeps } from './cluster/create-etcd-cluster.js';
export type { Beginning, QuestionHandler } from './deprecated.js';
export { createEtcdServices } from './member/create-etcd-services.js';
export type { EtcdServicesDeps } from './member/create-etcd-services.js';
export { EtcdMember } from './member/etcd-member.js';
export type { EtcdMemberDeps, EtcdMemberOptions, EtcdMemberSeams } from './member/etcd-member.js';
export {
  clusterId,
  InitialClusterError,
  memberId,
  openRaftNode,
  ReplicationError,
  StorageError,
} from '@tikv-client/raft-node';
export type {
  CommittedEntry,
  Identity,
  InitialCluster,
  Member,
  RaftNode,
  RaftNodeDeps,
  RaftNodeOptions,
  ReplicationErrorCode,
  Replicator,
  ReplicatorCall,
  ReplicatorStatus,
  StateMachine,
  StateMachineSnapshot,
  StopReason,
  StorageErrorCode,
} from '@tikv-client/raft-node';
export { ClosedError, ConfigError } from '@tikv-client/errors';
