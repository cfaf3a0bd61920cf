import { messageCodec } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import type { Metadata } from '@tikv-client/transport';
import type { Origin } from '../model/origin.js';

/**
 * The protocol between members: gRPC on their peer ports. Each member opens two streams to every other member: a data
 * stream for appends and forwarded proposals, and a control stream for its other Raft messages. Responses come on the
 * other member's streams. A receiver takes any message on any stream, so a member that opens only one stream is a valid
 * peer. Every call except `Cluster` carries addressing: metadata with the IDs of its cluster, sender and receiver.
 */

export const peerPaths = {
  /** Raft messages, in batches, one way. */
  messages: '/tikvclient.etcdraft.Peer/Messages',
  /** A `MsgSnap` and its snapshot. The responses count the bytes that the receiver has stored. */
  snapshot: '/tikvclient.etcdraft.Peer/Snapshot',
  /** A unary RPC between members that is not replicated through Raft. */
  call: '/tikvclient.etcdraft.Peer/Ask',
  /** The cluster's ID and members, for a member that joins. It needs no addressing. */
  cluster: '/tikvclient.etcdraft.Peer/Cluster',
} as const;

/** The version of this protocol. A member rejects peers with another version. */
const protocolVersion = '1';

/**
 * The response metadata of a message stream. It announces support for term-bound proposals: a proposal names its term
 * in `logTerm`, which Raft leaves empty, and this member appends it only as the leader of that term.
 */
export const receiverMetadata: Metadata = [['x-proposals-for-terms', '1']];

export function announcesTermBoundProposals(metadata: Metadata): boolean {
  return valueOf(metadata, 'x-proposals-for-terms') === '1';
}

export interface PeerAddressing {
  readonly clusterId: bigint;
  readonly from: bigint;
  readonly to: bigint;
  /** The sender's origin. Undefined if the sender is of release 0.5 or earlier, which cannot be checked. */
  readonly origin?: Origin | 'none' | undefined;
  /** The sender's peer URLs, for a receiver whose log does not have them yet. */
  readonly peerUrls?: readonly string[] | undefined;
}

export function encodeAddressing({ clusterId, from, to, origin, peerUrls = [] }: PeerAddressing): Metadata {
  const urls = peerUrls.join();
  return [
    ...(/^[!-~]+$/.test(urls) ? ([['x-peer-urls', urls]] as const) : []),
    ['x-peer-protocol', protocolVersion],
    ['x-cluster-id', clusterId.toString(16)],
    ['x-member-from', from.toString(16)],
    ['x-member-to', to.toString(16)],
    ...(origin === undefined ? [] : ([['x-cluster-origin', encodeOrigin(origin)]] as const)),
  ];
}

/** The metadata of a data stream. It omits the sender's URLs, which the control stream announces. */
export function encodeDataAddressing({ clusterId, from, to, origin }: PeerAddressing): Metadata {
  return [...encodeAddressing({ clusterId, from, to, origin }), ['x-peer-stream', 'data']];
}

export function isDataStream(metadata: Metadata): boolean {
  return valueOf(metadata, 'x-peer-stream') === 'data';
}

/** Returns an error message if the metadata is invalid. */
export function decodeAddressing(metadata: Metadata): PeerAddressing | string {
  const version = valueOf(metadata, 'x-peer-protocol');
  if (version !== protocolVersion) {
    return `peer protocol ${version ?? '(none)'} is not supported; this member uses ${protocolVersion}`;
  }
  const [clusterId, from, to] = ['x-cluster-id', 'x-member-from', 'x-member-to'].map((name) => {
    const value = valueOf(metadata, name);
    return value !== undefined && /^[0-9a-f]{1,16}$/.test(value) ? BigInt(`0x${value}`) : undefined;
  });
  if (clusterId === undefined || from === undefined || to === undefined)
    return 'the cluster ID or a member ID is missing';
  const origin = valueOf(metadata, 'x-cluster-origin');
  if (origin !== undefined && !/^(none|[0-9a-f]+(,[0-9a-f]+)*)$/.test(origin)) return 'the cluster origin is malformed';
  return { clusterId, from, to, origin: decodeOrigin(origin), peerUrls: valueOf(metadata, 'x-peer-urls')?.split(',') };
}

function encodeOrigin(origin: Origin | 'none'): string {
  return origin === 'none' ? origin : [origin.digest, ...origin.founders.map((id) => id.toString(16))].join();
}

function decodeOrigin(text: string | undefined): PeerAddressing['origin'] {
  if (text === undefined || text === 'none') return text;
  const [digest, ...founders] = text.split(',');
  return { digest: digest!, founders: founders.map((id) => BigInt(`0x${id}`)) };
}

function valueOf(metadata: Metadata, name: string): string | undefined {
  const value = metadata.find(([one]) => one === name)?.[1];
  return typeof value === 'string' ? value : undefined;
}

/** Encodes a batch of messages, each prefixed with its length. */
export function encodeMessages(messages: readonly Message[]): Uint8Array {
  const encoded = messages.map((message) => messageCodec.encode(message));
  const batch = Buffer.allocUnsafe(encoded.reduce((size, { length }) => size + 4 + length, 0));
  let at = 0;
  for (const message of encoded) {
    at = batch.writeUInt32LE(message.length, at);
    batch.set(message, at);
    at += message.length;
  }
  return batch;
}

/** Decodes a batch into messages with views of it. Throws a `WireError` or `RangeError` if it is malformed. */
export function decodeMessages(batch: Uint8Array): Message[] {
  const view = new DataView(batch.buffer, batch.byteOffset, batch.byteLength);
  const messages: Message[] = [];
  for (let at = 0; at < batch.length;) {
    const start = at + 4;
    const end = start + view.getUint32(at, true);
    if (end > batch.length) throw new RangeError(`a message of ${end - start} bytes does not fit into its batch`);
    messages.push(messageCodec.decode(batch.subarray(start, end)));
    at = end;
  }
  return messages;
}
