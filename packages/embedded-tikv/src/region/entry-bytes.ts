import type { WriteBatch } from '@tikv-client/engine';
import type { metapb } from '@tikv-client/kvproto';
import { tombstoneFamily } from './region-command.js';

/** The size of a write as TiKV's `RaftCmdRequest`, to which its limit on a Raft entry applies. */
export function entryBytes(batch: WriteBatch, { id, regionEpoch }: metapb.Region, peer: metapb.Peer): number {
  const epoch = integerField(regionEpoch?.confVer ?? 0n) + integerField(regionEpoch?.version ?? 0n);
  let bytes = field(integerField(id) + field(integerField(peer.id) + integerField(peer.storeId)) + field(epoch));
  for (const operation of batch.operations) {
    const { family } = operation;
    if (family === tombstoneFamily) continue;
    let body = family === 'default' && operation.kind !== 'deleteRange' ? 0 : field(family.length);
    if (operation.kind === 'deleteRange') body += field(operation.start.length) + field(operation.end.length);
    else body += field(operation.key.length) + (operation.kind === 'put' ? field(operation.value.length) : 0);
    bytes += field(commandTypeBytes + field(body));
  }
  return bytes;
}

const commandTypeBytes = 2;

/** The size of a length-delimited protobuf field. An empty one is left out. */
function field(length: number): number {
  return length === 0 ? 0 : 1 + varintBytes(length) + length;
}

function integerField(value: bigint): number {
  return value === 0n ? 0 : 1 + varintBytes(Number(value));
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) bytes += 1;
  return bytes;
}
