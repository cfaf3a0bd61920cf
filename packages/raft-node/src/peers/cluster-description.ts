import type { Member } from '@tikv-client/replication';
import { fromJson, toJson } from '../model/bigint-json.js';

/** A member's response to a new member that wants to join. */
export interface ClusterDescription {
  readonly clusterId: bigint;
  readonly members: readonly Member[];
}

export function encodeClusterDescription(description: ClusterDescription): Uint8Array {
  return Buffer.from(toJson(description));
}

export function decodeClusterDescription(bytes: Uint8Array): ClusterDescription {
  return fromJson(Buffer.from(bytes).toString()) as ClusterDescription;
}
