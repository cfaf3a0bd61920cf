import { messageCodec } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import type { Metadata } from '@tikv-client/transport';

/*
 * The protocol between members: gRPC on their peer ports. Each member opens a control stream and a data stream to every
 * other member, and sends its messages on them. Responses come on the other member's streams. A receiver takes any
 * message on any stream, so a member that opens only one stream is a valid peer. Every call names its cluster, its
 * sender and its receiver.
 */

export const peerPaths = {
  /** Raft messages, in batches, one way. */
  messages: '/tikvclient.etcdraft.Peer/Messages',
  /** A raft message and the snapshot it speaks of one way, numbers of stored bytes the other. */
  snapshot: '/tikvclient.etcdraft.Peer/Snapshot',
  ask: '/tikvclient.etcdraft.Peer/Ask',
  /** What a member that joins needs to know. Needs no addressee. */
  cluster: '/tikvclient.etcdraft.Peer/Cluster',
} as const;

/** Of the messages between members. A member refuses others. */
const protocolVersion = '1';

/**
 * What the receiver of raft messages says of itself in its first answer. A proposal names in `logTerm` the term it is for, which raft leaves
 * empty: this member appends it as the leader of that term, or never.
 */
export const receiverMetadata: Metadata = [['x-proposals-for-terms', '1']];

export function saysToKeepToTerms(metadata: Metadata): boolean {
  return valueOf(metadata, 'x-proposals-for-terms') === '1';
}

export interface PeerAddressing {
  readonly clusterId: bigint;
  readonly from: bigint;
  readonly to: bigint;
  /** Where the sender is served, for a receiver whose log has not told of it yet. */
  readonly peerUrls?: readonly string[] | undefined;
}

export function encodeAddressing({ clusterId, from, to, peerUrls = [] }: PeerAddressing): Metadata {
  const urls = peerUrls.join();
  return [
    ...(/^[!-~]+$/.test(urls) ? ([['x-peer-urls', urls]] as const) : []),
    ['x-peer-protocol', protocolVersion],
    ['x-cluster-id', clusterId.toString(16)],
    ['x-member-from', from.toString(16)],
    ['x-member-to', to.toString(16)],
  ];
}

/** The metadata of a data stream. It omits the sender's URLs, which the control stream announces. */
export function encodeDataAddressing({ clusterId, from, to }: PeerAddressing): Metadata {
  return [...encodeAddressing({ clusterId, from, to }), ['x-peer-stream', 'data']];
}

export function isDataStream(metadata: Metadata): boolean {
  return valueOf(metadata, 'x-peer-stream') === 'data';
}

/** Gives a sentence when the caller cannot be understood. */
export function decodeAddressing(metadata: Metadata): PeerAddressing | string {
  const version = valueOf(metadata, 'x-peer-protocol');
  if (version !== protocolVersion) {
    return `peer protocol ${version ?? '(none)'} is not spoken here; this member speaks ${protocolVersion}`;
  }
  const [clusterId, from, to] = ['x-cluster-id', 'x-member-from', 'x-member-to'].map((name) => {
    const value = valueOf(metadata, name);
    return value !== undefined && /^[0-9a-f]{1,16}$/.test(value) ? BigInt(`0x${value}`) : undefined;
  });
  if (clusterId === undefined || from === undefined || to === undefined)
    return 'the ids of cluster and members are missing';
  return { clusterId, from, to, peerUrls: valueOf(metadata, 'x-peer-urls')?.split(',') };
}

function valueOf(metadata: Metadata, name: string): string | undefined {
  const value = metadata.find(([one]) => one === name)?.[1];
  return typeof value === 'string' ? value : undefined;
}

/** Messages one after the other, each after its length. */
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

/** Messages with views into `batch`. Throws a `WireError` or a `RangeError` when it makes no sense. */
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
