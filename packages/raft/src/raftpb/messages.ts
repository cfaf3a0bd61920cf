import { noBytes } from '@tikv-client/wire';
import type { ConfChangeTransition, ConfChangeType, EntryType, MessageType } from './enums.js';

/** One position of the log. Entries are never changed: raft, storage and messages share them. */
export interface Entry {
  readonly type: EntryType;
  readonly term: bigint;
  readonly index: bigint;
  /** What was proposed. Empty in the entry with which a leader begins its term and in refused configuration changes: nothing to apply. */
  readonly data: Uint8Array;
  /** The type is written though it is the default, as etcd does in a refused configuration change: two bytes that size limits count. */
  readonly typeIsWritten?: true;
}

/** What must be on disk before a message that depends on it leaves the node. */
export interface HardState {
  readonly term: bigint;
  /** Whom this node voted for in `term`; 0 for nobody. */
  readonly vote: bigint;
  readonly commit: bigint;
}

/** The members of the group. Outgoing voters and next learners exist only while two configurations decide jointly. */
export interface ConfState {
  readonly voters: readonly bigint[];
  readonly learners: readonly bigint[];
  readonly votersOutgoing: readonly bigint[];
  /** Voters of the outgoing configuration that become learners when it ends. */
  readonly learnersNext: readonly bigint[];
  /** Raft leaves the joint configuration by itself. */
  readonly autoLeave: boolean;
}

export interface SnapshotMetadata {
  readonly confState: ConfState;
  /** The last entry the snapshot contains. */
  readonly index: bigint;
  readonly term: bigint;
}

export interface Snapshot {
  readonly data: Uint8Array;
  readonly metadata: SnapshotMetadata;
}

/** Between nodes, and in asynchronous mode between a node and its storage. What a type does not use is 0 or empty. */
export interface Message {
  readonly type: MessageType;
  readonly to: bigint;
  readonly from: bigint;
  readonly term: bigint;
  /** The term of the entry at `index`. */
  readonly logTerm: bigint;
  readonly index: bigint;
  readonly entries: readonly Entry[];
  readonly commit: bigint;
  readonly vote: bigint;
  readonly snapshot: Snapshot | undefined;
  readonly reject: boolean;
  readonly rejectHint: bigint;
  readonly context: Uint8Array;
  /** What storage delivers, each to its `to`, when the work of this message is done. */
  readonly responses: readonly Message[];
}

/** One change of one member. */
export interface ConfChange {
  readonly type: ConfChangeType;
  readonly nodeId: bigint;
  /** Handed back when the change is applied; raft does not read it. */
  readonly context?: Uint8Array | undefined;
  /** etcd's own number for the change; raft does not read it. */
  readonly id?: bigint | undefined;
}

export interface ConfChangeSingle {
  readonly type: ConfChangeType;
  readonly nodeId: bigint;
}

/** Any number of changes at once, by joint consensus where it takes that. No change at all leaves a joint configuration. */
export interface ConfChangeV2 {
  /** @default Auto */
  readonly transition?: ConfChangeTransition | undefined;
  readonly changes: readonly ConfChangeSingle[];
  /** Handed back when the change is applied; raft does not read it. */
  readonly context?: Uint8Array | undefined;
}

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

/** A message with the fields that are not named at 0 or empty. */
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

/** A message that is still being made. */
export type Draft = { -readonly [K in keyof Message]: Message[K] };

/** As `createMessage`, to be filled in: for the messages of every write. Reading fields from objects of many shapes costs more than all else. */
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

/** Nothing was ever stored. */
export function isEmptyHardState(state: HardState): boolean {
  return state.term === 0n && state.vote === 0n && state.commit === 0n;
}
