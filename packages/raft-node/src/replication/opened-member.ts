import type { ConfState, MemoryStorage } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import type { Identity } from '../directory/identity-file.js';
import type { RaftLog } from '../log/raft-log.js';
import type { Membership } from '../membership/membership.js';
import type { SnapshotStore } from '../snapshot/snapshot-store.js';

/** A member's state after its data directory has been read. */
export interface OpenedMember<Result> {
  readonly identity: Identity;
  readonly membership: Membership;
  readonly confState: ConfState;
  /** The index of the last entry that the state machine and `membership` contain. */
  readonly applied: bigint;
  readonly storage: MemoryStorage;
  readonly log: RaftLog;
  readonly snapshots: SnapshotStore;
  readonly stateMachine: StateMachine<Result>;
  /** Unlocks the data directory. */
  release(): Promise<void>;
}
