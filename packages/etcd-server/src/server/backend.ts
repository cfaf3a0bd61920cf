import type {
  Member,
  NewMember,
  PeerHandler,
  ReadCall,
  ReplicatorCall,
  ReplicatorStatus,
} from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { StoreResult } from '../store/etcd-store.js';
import type { StoreHash } from '../store/mvcc/store-hash.js';
import type { ServedStore, StoreSnapshot } from '../store/served-store.js';

/**
 * What etcd's services run on: a store to read, and a leader that orders the writes to it. `RaftBackend` in `etcd-raft`
 * and `TikvBackend` in `etcd-tikv` implement it. Asynchronous methods reject with a `ReplicationError`, or with the reason
 * of their signal.
 */
export interface Backend extends Partial<Capabilities> {
  readonly store: ServedStore;
  readonly status: ReplicatorStatus;
  /** All members, sorted by ID. */
  readonly members: readonly Member[];

  /** Submits an encoded command to the leader. Resolves with its result once `store` reflects it. */
  propose(command: Uint8Array, call?: ReplicatorCall): Promise<StoreResult>;
  /** Resolves when `store` reflects every write that any member acknowledged before the call. */
  linearize(call?: ReadCall): Promise<void>;
  /** Throws if writes are known to fail although `linearize` may succeed. The member is then not ready. */
  checkWrites?(): void;
  /** Throws if reads of `store` are known to fail. The member is then not ready. */
  checkReads?(): void;

  /** Calls `listener` after each change of the leader or the term. Returns a function that removes the listener. */
  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void;
  /** Calls `listener` after each change of `status.stall`. Returns a function that removes the listener. */
  onStallChange?(listener: () => void): () => void;
  /** Makes `to` the leader, and resolves once it is. Only the current leader can do this. */
  transferLeadership(to: bigint, call?: ReplicatorCall): Promise<void>;
  /** Sends a lease request to the leader, and resolves with the response of its `PeerHandler`. */
  callPeer(leader: bigint, request: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array>;
  /** Sets the one handler for `callPeer`. */
  setPeerHandler(handler: PeerHandler): void;

  /** Returns the current time for lease expiry, in milliseconds. @default the monotonic clock */
  readonly leaseTime?: (() => number) | undefined;
  /** For each capability that the backend lacks, the message that clients get. */
  readonly unsupported?: Readonly<Partial<Record<keyof Capabilities, string>>> | undefined;
}

/** The parts of etcd's API that a backend may lack. */
export interface Capabilities {
  readonly membership: MembershipChanges;
  /** Returns the hash of the keys at a revision, where 0 means the current one. */
  readonly hashKeys: (revision: bigint) => Promise<StoreHash>;
  /**
   * Returns a snapshot for a backup. By then, the users and roles of `store` must be at least as new as the snapshot's,
   * because the client is authorized against them. The caller must close it. `signal` aborts when the client disconnects.
   */
  readonly takeSnapshot: (signal: AbortSignal) => Promise<BackupSnapshot>;
}

/** The contents of a backup. */
export interface BackupSnapshot extends Pick<StoreSnapshot, 'close' | 'pairs'> {
  /** The term of the data. @default the member's */
  readonly term?: bigint | undefined;
}

/** Each method resolves with all members after the change. */
export interface MembershipChanges {
  addMember(
    member: NewMember,
    call?: ReplicatorCall,
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }>;
  removeMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;
  updateMember(id: bigint, peerUrls: readonly string[], call?: ReplicatorCall): Promise<readonly Member[]>;
  promoteMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;
}

/** Returns one of a backend's capabilities. @throws StatusError `UNIMPLEMENTED` if the backend lacks it */
export function capability<Name extends keyof Capabilities>(backend: Backend, name: Name): Capabilities[Name] {
  const capabilities: Partial<Capabilities> = backend;
  const found = capabilities[name];
  if (found !== undefined) return found;
  throw new StatusError(StatusCode.UNIMPLEMENTED, backend.unsupported?.[name] ?? `the backend lacks ${name}`);
}
