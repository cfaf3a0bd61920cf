// A replicated state machine on Raft, and the etcd-v3-compatible store built on it.
export type { ClusterMember, EtcdCluster } from './cluster/etcd-cluster.js';
export type { EtcdClusterOptions } from './cluster/cluster-options.js';
export type { ClusterClientTls } from './cluster/cluster-tls.js';
export type { PartitionDirection } from './cluster/peer-network.js';
export { createEtcdCluster } from './cluster/create-etcd-cluster.js';
export type { EtcdClusterDeps } from './cluster/create-etcd-cluster.js';
export type { Beginning, QuestionHandler } from './deprecated.js';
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
export { createEtcdServices } from './server/etcd-services.js';
export type { EtcdServices, EtcdServicesDeps } from './server/etcd-services.js';
export type { Passwords } from './server/passwords.js';
export type { EtcdServiceOptions } from './server/server-options.js';
export { engineFamilies } from './store/store-space.js';
export { EtcdStore } from './store/etcd-store.js';
export type { StoreDeps, StoreResult } from './store/etcd-store.js';
export type { StoreObserver } from './store/served-store.js';
