import type { AlarmAction, AlarmType, DowngradeAction } from './enums.js';
import type { Empty, Int64, Optional, WithHeader } from './kv-messages.js';

/** A member of the cluster. */
export type IMember = { ID: string; name: string; peerURLs: string[]; clientURLs: string[]; isLearner: boolean };

/** A request to add a member. */
export type IMemberAddRequest = Optional<{ peerURLs: string[]; isLearner: boolean }>;

/** The response to `IMemberAddRequest`. */
export type IMemberAddResponse = WithHeader<{ member: IMember; members: IMember[] }>;

/** A request to remove a member. */
export type IMemberRemoveRequest = Optional<{ ID: Int64 }>;

/** The response to `IMemberRemoveRequest`. */
export type IMemberRemoveResponse = WithHeader<{ members: IMember[] }>;

/** A request to change a member's peer URLs. */
export type IMemberUpdateRequest = Optional<{ ID: Int64; peerURLs: string[] }>;

/** The response to `IMemberUpdateRequest`. */
export type IMemberUpdateResponse = WithHeader<{ members: IMember[] }>;

/** A request to list the members. */
export type IMemberListRequest = Optional<{ linearizable: boolean }>;

/** The response to `IMemberListRequest`. */
export type IMemberListResponse = WithHeader<{ members: IMember[] }>;

/** A request to promote a learner to a voter. */
export type IMemberPromoteRequest = Optional<{ ID: Int64 }>;

/** The response to `IMemberPromoteRequest`. */
export type IMemberPromoteResponse = WithHeader<{ members: IMember[] }>;

/** An active alarm. */
export type IAlarmMember = { memberID: string; alarm: keyof typeof AlarmType };

/** A request to list, raise or clear alarms. */
export type IAlarmRequest = Optional<{
  action: AlarmAction | keyof typeof AlarmAction;
  memberID: Int64;
  alarm: AlarmType | keyof typeof AlarmType;
}>;

/** The response to `IAlarmRequest`. */
export type IAlarmResponse = WithHeader<{ alarms: IAlarmMember[] }>;

/** A request to read a member's status. */
export type IStatusRequest = Empty;

/** The response to `IStatusRequest`. */
export type IStatusResponse = WithHeader<{
  version: string;
  leader: string;
  isLearner: boolean;
  raftTerm: string;
  raftIndex: string;
  raftAppliedIndex: string;
  dbSize: string;
  dbSizeInUse: string;
  errors: string[];
}>;

/** A request to defragment a member. */
export type IDefragmentRequest = Empty;

/** The response to `IDefragmentRequest`. */
export type IDefragmentResponse = WithHeader;

/** A request to hash a member's database. */
export type IHashRequest = Empty;

/** The response to `IHashRequest`. */
export type IHashResponse = WithHeader<{ hash: string }>;

/** A request to hash a member's keys up to a revision. */
export type IHashKVRequest = Optional<{ revision: Int64 }>;

/** The response to `IHashKVRequest`. */
export type IHashKVResponse = WithHeader<{ hash: string; compact_revision: string }>;

/** A request for a backup. */
export type ISnapshotRequest = Empty;

/** A chunk of a backup. `header` is `null`. `remaining_bytes` is a lower bound, and `'0'` only in the last chunk. */
export type ISnapshotResponse = WithHeader<{ remaining_bytes: string; blob: Buffer }>;

/** A request to transfer the leadership. */
export type IMoveLeaderRequest = Optional<{ targetID: Int64 }>;

/** The response to `IMoveLeaderRequest`. */
export type IMoveLeaderResponse = WithHeader;

/** A request to validate, start or cancel a downgrade. */
export type IDowngradeRequest = Optional<{ action: DowngradeAction | keyof typeof DowngradeAction; version: string }>;

/** The response to `IDowngradeRequest`. */
export type IDowngradeResponse = WithHeader<{ version: string }>;
