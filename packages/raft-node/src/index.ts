// A replicated state machine on Raft: write-ahead log, snapshots, peer transport and membership changes.
export type { Identity } from './directory/identity-file.js';
export { clusterId, memberId } from './membership/member-id.js';
export type { Member } from './model/member.js';
export type { RaftNodeDeps, RaftNodeOptions } from './model/node-options.js';
export { ReplicationError } from './model/replication-error.js';
export type { ReplicationErrorCode } from './model/replication-error.js';
export type { QuestionHandler, Replicator, ReplicatorCall, ReplicatorStatus } from './model/replicator.js';
export type { CommittedEntry, StateMachine, StateMachineSnapshot } from './model/state-machine.js';
export { StorageError } from './model/storage-error.js';
export type { StorageErrorCode } from './model/storage-error.js';
export type { RaftNode, StopReason } from './node/raft-node.js';
export type { Beginning } from './startup/begin-member.js';
export { InitialClusterError } from './startup/initial-cluster.js';
export type { InitialCluster } from './startup/initial-cluster.js';
export { openRaftNode } from './startup/open-raft-node.js';
