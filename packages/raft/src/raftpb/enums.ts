// The numbers are etcd's (raft.proto); the names are what its log lines and scripts print.

/** The types of log entries, with etcd's numbers. */
export const EntryType = { EntryNormal: 0, EntryConfChange: 1, EntryConfChangeV2: 2 } as const;
/** A value of `EntryType`. */
export type EntryType = (typeof EntryType)[keyof typeof EntryType];

/** The types of messages, with etcd's numbers. */
export const MessageType = {
  MsgHup: 0,
  MsgBeat: 1,
  MsgProp: 2,
  MsgApp: 3,
  MsgAppResp: 4,
  MsgVote: 5,
  MsgVoteResp: 6,
  MsgSnap: 7,
  MsgHeartbeat: 8,
  MsgHeartbeatResp: 9,
  MsgUnreachable: 10,
  MsgSnapStatus: 11,
  MsgCheckQuorum: 12,
  MsgTransferLeader: 13,
  MsgTimeoutNow: 14,
  MsgReadIndex: 15,
  MsgReadIndexResp: 16,
  MsgPreVote: 17,
  MsgPreVoteResp: 18,
  MsgStorageAppend: 19,
  MsgStorageAppendResp: 20,
  MsgStorageApply: 21,
  MsgStorageApplyResp: 22,
  MsgForgetLeader: 23,
} as const;
/** A value of `MessageType`. */
export type MessageType = (typeof MessageType)[keyof typeof MessageType];

/** The types of membership changes, with etcd's numbers. */
export const ConfChangeType = {
  ConfChangeAddNode: 0,
  ConfChangeRemoveNode: 1,
  ConfChangeUpdateNode: 2,
  ConfChangeAddLearnerNode: 3,
} as const;
/** A value of `ConfChangeType`. */
export type ConfChangeType = (typeof ConfChangeType)[keyof typeof ConfChangeType];

/** The ways in which a membership change enters and leaves joint consensus. */
export const ConfChangeTransition = {
  /** Uses joint consensus only if necessary, and leaves it automatically. */
  ConfChangeTransitionAuto: 0,
  /** Always uses joint consensus, and leaves it automatically. */
  ConfChangeTransitionJointImplicit: 1,
  /** Always uses joint consensus, and leaves it when an empty change is proposed. */
  ConfChangeTransitionJointExplicit: 2,
} as const;
/** A value of `ConfChangeTransition`. */
export type ConfChangeTransition = (typeof ConfChangeTransition)[keyof typeof ConfChangeTransition];

/** Returns the name of a value in one of the tables above, or the number itself if it is unknown. */
export function nameOf(table: Readonly<Record<string, number>>, value: number): string {
  for (const name in table) if (table[name] === value) return name;
  return String(value);
}
