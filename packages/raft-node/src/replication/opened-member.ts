import type { ConfState, MemoryStorage } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import type { PendingIo } from '@tikv-client/replication/internal';
import type { StoredIdentity } from '../directory/identity-file.js';
import type { RaftLog } from '../log/raft-log.js';
import type { Membership } from '../membership/membership.js';
import type { Origin } from '../model/origin.js';
import type { SnapshotStore } from '../snapshot/snapshot-store.js';

/** A member's state after its data directory has been read. */
export interface OpenedMember<Result> {
  readonly identity: StoredIdentity;
  readonly membership: Membership;
  readonly confState: ConfState;
  /** The index of the last entry that the state machine and `membership` contain. */
  readonly applied: bigint;
  readonly storage: MemoryStorage;
  readonly log: RaftLog;
  readonly snapshots: SnapshotStore;
  /** The size of the snapshot that the state machine was restored from, or 0 if it persists itself. */
  readonly snapshotBytes: number;
  /** The disk operations that `log` and `snapshots` have in progress. */
  readonly io: { readonly log: PendingIo; readonly snapshots: PendingIo };
  readonly stateMachine: StateMachine<Result>;
  /** Records the origin that the member has adopted. */
  saveOrigin(origin: Origin): Promise<void>;
  /** Unlocks the data directory. */
  release(): Promise<void>;
}
