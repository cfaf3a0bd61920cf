import type { ConfState } from '@tikv-client/raft';
import { fromJson, toJson } from '../model/bigint-json.js';
import { Membership } from '../membership/membership.js';

/** The metadata of a snapshot, which precedes the state machine's bytes. */
export interface SnapshotHead {
  readonly clusterId: bigint;
  readonly index: bigint;
  readonly term: bigint;
  readonly confState: ConfState;
  readonly membership: Membership;
  /** No state follows, because the state machine has persisted it up to `index` or further. */
  readonly isHeadAlone?: boolean | undefined;
}

/** The format version of snapshot files and snapshot transfers. */
export const snapshotFormat = 1;

export function encodeSnapshotHead(head: SnapshotHead): Uint8Array {
  return Buffer.from(toJson({ format: snapshotFormat, ...head, membership: head.membership.encode() }));
}

/** Returns only the version if a later version wrote the head. Throws if the head is malformed. */
export function decodeSnapshotHead(bytes: Uint8Array): SnapshotHead | { readonly laterFormat: number } {
  const fields = fromJson(Buffer.from(bytes).toString()) as Omit<SnapshotHead, 'membership'> & {
    readonly format: number;
    readonly membership: string;
  };
  if (fields.format > snapshotFormat) return { laterFormat: fields.format };
  const { clusterId, index, term, confState, isHeadAlone } = fields;
  return { clusterId, index, term, confState, membership: Membership.decode(fields.membership), isHeadAlone };
}
