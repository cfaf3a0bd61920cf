import { noBytes } from '@tikv-client/wire';
import type { ConfChangeTransition, ConfChangeType, EntryType, MessageType } from './enums.js';

/** A log entry. Never modify one: the node, its storage and messages share it. */
export interface Entry {
  /** Whether the entry holds application data or a configuration change. */
  readonly type: EntryType;
  /** The term in which the entry was created. */
  readonly term: bigint;
  /** The position in the log. */
  readonly index: bigint;
  /**
   * The proposed payload. It is empty in a leader's first entry of a term and in a rejected configuration change, which
   * have nothing to apply.
   */
  readonly data: Uint8Array;
  /**
   * Whether the type is encoded although it is the default, as etcd does for a rejected configuration change. The two
   * bytes count towards size limits.
   */
  readonly typeIsWritten?: true;
}

/** The state that must be on disk before a message that depends on it is sent. */
export interface HardState {
  /** The latest term that the node has seen. */
  readonly term: bigint;
  /** The member that this node voted for in `term`, or 0 for none. */
  readonly vote: bigint;
  /** The highest index known to be committed. */
  readonly commit: bigint;
}

/** The membership of the group. `votersOutgoing` and `learnersNext` are empty outside joint consensus. */
export interface ConfState {
  /** The voters. In joint consensus, those of the incoming configuration. */
  readonly voters: readonly bigint[];
  /** The members that receive the log but do not vote. */
  readonly learners: readonly bigint[];
  /** The voters of the outgoing configuration. */
  readonly votersOutgoing: readonly bigint[];
  /** The outgoing voters that become learners when joint consensus ends. */
  readonly learnersNext: readonly bigint[];
  /** Whether Raft leaves the joint configuration automatically. */
  readonly autoLeave: boolean;
}

/** The position and membership of a snapshot. */
export interface SnapshotMetadata {
  /** The membership at `index`. */
  readonly confState: ConfState;
  /** The index of the last entry that the snapshot includes. */
  readonly index: bigint;
  /** The term of the entry at `index`. */
  readonly term: bigint;
}

/** The application's state at one log index. */
export interface Snapshot {
  /** The serialized state. Raft does not read it. */
  readonly data: Uint8Array;
  /** The snapshot's position and membership. */
  readonly metadata: SnapshotMetadata;
}

/**
 * A message between nodes or, with `asyncStorageWrites`, between a node and its storage. Fields that a type does not
 * use are 0 or empty.
 */
export interface Message {
  /** The type of the message. */
  readonly type: MessageType;
  /** The ID of the receiver. */
  readonly to: bigint;
  /** The ID of the sender. */
  readonly from: bigint;
  /**
   * The sender's term. It is 0 in proposals, read requests and most local messages. A pre-vote and its grant carry the
   * term that the candidate would start.
   */
  readonly term: bigint;
  /** The term of the entry at `index`. */
  readonly logTerm: bigint;
  /** A log index. In an append, it is the index before `entries`. */
  readonly index: bigint;
  /** The entries to append, propose or apply. */
  readonly entries: readonly Entry[];
  /** The sender's commit index. */
  readonly commit: bigint;
  /** The vote to persist, in a message to the append thread. */
  readonly vote: bigint;
  /** The snapshot to install. */
  readonly snapshot: Snapshot | undefined;
  /** Whether a response rejects the request. */
  readonly reject: boolean;
  /** In a rejected append, the last index at which the logs may match. */
  readonly rejectHint: bigint;
  /** Data that identifies a read request or a leadership transfer. */
  readonly context: Uint8Array;
  /** The messages that storage must deliver, each to its `to`, after it has processed this message. */
  readonly responses: readonly Message[];
}

/** A membership change that affects one member. */
export interface ConfChange {
  /** The type of the change. */
  readonly type: ConfChangeType;
  /** The ID of the affected member. */
  readonly nodeId: bigint;
  /** Application data that is returned when the change is applied. Raft does not read it. */
  readonly context?: Uint8Array | undefined;
  /** etcd's ID of the change. Raft does not read it. */
  readonly id?: bigint | undefined;
}

/** The change of one member within a `ConfChangeV2`. */
export interface ConfChangeSingle {
  /** The type of the change. */
  readonly type: ConfChangeType;
  /** The ID of the affected member. */
  readonly nodeId: bigint;
}

/**
 * A membership change that affects any number of members, through joint consensus if necessary. An empty change leaves
 * a joint configuration.
 */
export interface ConfChangeV2 {
  /** The way the change uses joint consensus. @default Auto */
  readonly transition?: ConfChangeTransition | undefined;
  /** The changes, which take effect together. */
  readonly changes: readonly ConfChangeSingle[];
  /** Application data that is returned when the change is applied. Raft does not read it. */
  readonly context?: Uint8Array | undefined;
}

/** A membership change of either version. */
export type AnyConfChange = ConfChange | ConfChangeV2;

const none: readonly never[] = Object.freeze([]);

export const emptyConfState: ConfState = Object.freeze({
  voters: none,
  learners: none,
  votersOutgoing: none,
  learnersNext: none,
  autoLeave: false,
});

export const emptyHardState: HardState = Object.freeze({ term: 0n, vote: 0n, commit: 0n });

/** Creates a message. Omitted fields are 0 or empty. */
export function createMessage(fields: Partial<Message> & Pick<Message, 'type'>): Message {
  return {
    type: fields.type,
    to: fields.to ?? 0n,
    from: fields.from ?? 0n,
    term: fields.term ?? 0n,
    logTerm: fields.logTerm ?? 0n,
    index: fields.index ?? 0n,
    entries: fields.entries ?? none,
    commit: fields.commit ?? 0n,
    vote: fields.vote ?? 0n,
    snapshot: fields.snapshot,
    reject: fields.reject ?? false,
    rejectHint: fields.rejectHint ?? 0n,
    context: fields.context ?? noBytes,
    responses: fields.responses ?? none,
  };
}

/** A mutable message under construction. */
export type Draft = { -readonly [K in keyof Message]: Message[K] };

/**
 * Like `createMessage`, for the hot path. The caller sets the fields, which avoids slow megamorphic reads of partial
 * objects.
 */
export function draft(type: MessageType, to: bigint, from = 0n): Draft {
  return {
    type,
    to,
    from,
    term: 0n,
    logTerm: 0n,
    index: 0n,
    entries: none,
    commit: 0n,
    vote: 0n,
    snapshot: undefined,
    reject: false,
    rejectHint: 0n,
    context: noBytes,
    responses: none,
  };
}

/** Returns whether the state is that of a node that has never stored anything. */
export function isEmptyHardState(state: HardState): boolean {
  return state.term === 0n && state.vote === 0n && state.commit === 0n;
}
