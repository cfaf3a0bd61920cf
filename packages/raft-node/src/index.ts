// A replicated state machine on Raft: write-ahead log, snapshots, peer transport and membership changes.
export { ReplicationError } from '@tikv-client/replication';
export type {
  CommittedEntry,
  DiskStall,
  Member,
  NewMember,
  PeerHandler,
  ReadCall,
  ReplicationErrorCode,
  ReplicationOutcome,
  ReplicatorCall,
  ReplicatorStatus,
  StateMachine,
  StateMachineSnapshot,
} from '@tikv-client/replication';
export type { Identity } from './directory/identity-file.js';
export { clusterId, memberId } from './membership/member-id.js';
export type { RaftNodeDeps, RaftNodeOptions } from './model/node-options.js';
export type { NodeStats } from './model/node-stats.js';
export type { Replicator } from './model/replicator.js';
export { StorageError } from './model/storage-error.js';
export type { StorageErrorCode } from './model/storage-error.js';
export type { RaftNode, StopReason } from './node/raft-node.js';
export type { BootstrapPlan } from './startup/bootstrap-member.js';
export { InitialClusterError } from './startup/initial-cluster.js';
export type { InitialCluster } from './startup/initial-cluster.js';
export { openRaftNode } from './startup/open-raft-node.js';
export { ConfigError } from '@tikv-client/errors';
