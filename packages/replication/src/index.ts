// The contract between a replicated service and what replicates it.
export type { Member, NewMember } from './member.js';
export { ReplicationError } from './replication-error.js';
export type { ReplicationErrorCode, ReplicationOutcome } from './replication-error.js';
export type { DiskStall, PeerHandler, ReadCall, ReplicatorCall, ReplicatorStatus } from './replicator-call.js';
export type { CommittedEntry, StateMachine, StateMachineSnapshot } from './state-machine.js';
