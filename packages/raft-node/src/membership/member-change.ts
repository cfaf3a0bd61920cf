import { ConfChangeType } from '@tikv-client/raft';
import type { ConfChange } from '@tikv-client/raft';
import type { Member } from '@tikv-client/replication';
import { fromJson, toJson } from '../model/bigint-json.js';

/** One membership change, as stored in the log. */
export type MemberChange =
  /** `maxLearners` is part of the entry, so that all members reach the same decision. */
  | { readonly kind: 'add'; readonly member: Member; readonly maxLearners: number }
  | { readonly kind: 'promote'; readonly id: bigint }
  | { readonly kind: 'remove'; readonly id: bigint }
  | { readonly kind: 'update'; readonly id: bigint; readonly peerUrls: readonly string[] };

/** `request` identifies the proposal, or is empty. */
export function encodeMemberChange(change: MemberChange, request: string): ConfChange {
  const nodeId = change.kind === 'add' ? change.member.id : change.id;
  return { type: raftType(change), nodeId, context: Buffer.from(toJson({ ...change, request })) };
}

export function decodeMemberChange({ context }: ConfChange): {
  readonly change: MemberChange;
  readonly request: string;
} {
  const { request, ...change } = fromJson(Buffer.from(context ?? []).toString()) as MemberChange & {
    readonly request: string;
  };
  return { change, request };
}

function raftType(change: MemberChange): ConfChangeType {
  switch (change.kind) {
    case 'add':
      return change.member.isLearner ? ConfChangeType.ConfChangeAddLearnerNode : ConfChangeType.ConfChangeAddNode;
    case 'promote':
      return ConfChangeType.ConfChangeAddNode;
    case 'remove':
      return ConfChangeType.ConfChangeRemoveNode;
    case 'update':
      return ConfChangeType.ConfChangeUpdateNode;
  }
}
