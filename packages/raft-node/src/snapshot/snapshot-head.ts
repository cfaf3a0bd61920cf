import type { ConfState } from '@tikv-client/raft';
import { fromJson, toJson } from '../model/bigint-json.js';
import { Membership } from '../membership/membership.js';

/** What a member's snapshot holds beside the state machine's bytes. */
export interface SnapshotHead {
  readonly clusterId: bigint;
  readonly index: bigint;
  readonly term: bigint;
  readonly confState: ConfState;
  readonly membership: Membership;
  /** No state follows: the state machine keeps it, up to `index` or further. */
  readonly isHeadAlone?: boolean | undefined;
}

/** Of snapshot files and of snapshots on their way between members. */
export const snapshotFormat = 1;

export function encodeSnapshotHead(head: SnapshotHead): Uint8Array {
  return Buffer.from(toJson({ format: snapshotFormat, ...head, membership: head.membership.encode() }));
}

/** Gives the format when that is a later one. Throws when it makes no sense. */
export function decodeSnapshotHead(bytes: Uint8Array): SnapshotHead | { readonly laterFormat: number } {
  const fields = fromJson(Buffer.from(bytes).toString()) as Omit<SnapshotHead, 'membership'> & {
    readonly format: number;
    readonly membership: string;
  };
  if (fields.format > snapshotFormat) return { laterFormat: fields.format };
  const { clusterId, index, term, confState, isHeadAlone } = fields;
  return { clusterId, index, term, confState, membership: Membership.decode(fields.membership), isHeadAlone };
}
