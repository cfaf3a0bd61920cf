import { createHash } from 'node:crypto';

/**
 * Computes a member's ID as etcd does. It is the first 8 bytes of a SHA-1 over the sorted peer URLs, the cluster token
 * and, for a member that joins a running cluster, the time in seconds.
 */
export function memberId(peerUrls: readonly string[], clusterToken: string, joinedAtSeconds?: number): bigint {
  const joinedAt = joinedAtSeconds === undefined ? '' : String(joinedAtSeconds);
  return firstBytes(Buffer.from(Array.from(peerUrls).sort().join('') + clusterToken + joinedAt));
}

/** Computes a cluster's ID as etcd does, from the IDs of its initial members. */
export function clusterId(memberIds: readonly bigint[]): bigint {
  const ids = Buffer.alloc(8 * memberIds.length);
  const sorted = Array.from(memberIds).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  for (const [position, id] of sorted.entries()) ids.writeBigUInt64BE(id, 8 * position);
  return firstBytes(ids);
}

function firstBytes(input: Uint8Array): bigint {
  return createHash('sha1').update(input).digest().readBigUInt64BE();
}
