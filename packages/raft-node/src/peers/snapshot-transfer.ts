import { messageCodec } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel, Metadata, ServerStream, ServerStreamHandlers } from '@tikv-client/transport';
import { decodeSnapshotHead, encodeSnapshotHead } from '../snapshot/snapshot-head.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';
import type { StoredSnapshot } from '../snapshot/snapshot-store.js';
import { encodeAddressing, peerPaths } from './peer-protocol.js';
import type { Peers } from './peers.js';
import { SnapshotInbox } from './snapshot-inbox.js';

/**
 * A snapshot travels on a separate connection: the Raft message, the snapshot's metadata (`SnapshotHead`), then the
 * state in chunks. The receiver reports how many bytes it has stored, and the sender pauses while it is more than
 * `windowBytes` ahead. A slow disk therefore causes backpressure instead of buffering.
 */

const windowBytes = 4 * 1024 * 1024;

/**
 * Resolves when the receiver has stored the whole snapshot, or if it is no longer a member. Rejects if the transfer
 * fails. The snapshot is closed in every case.
 */
export async function sendSnapshot(
  peers: Peers,
  message: Message,
  snapshot: Pick<StoredSnapshot, 'head' | 'chunks' | 'close'>,
): Promise<void> {
  const link = peers.link(message.to);
  const metadata = encodeAddressing(peers.addressing(message.to));
  try {
    await link?.withSnapshotChannel((channel) => transfer(channel, metadata, message, snapshot));
  } finally {
    await snapshot.close();
  }
}

async function transfer(
  channel: Channel,
  metadata: Metadata,
  message: Message,
  snapshot: Pick<StoredSnapshot, 'head' | 'chunks'>,
): Promise<void> {
  let stored = 0;
  let failure: Error | undefined;
  let isClosed = false;
  let wake: (() => void) | undefined;
  const stream = channel.stream(
    peerPaths.snapshot,
    { deadline: Infinity, metadata },
    {
      onMessage(bytes) {
        stored = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getFloat64(0);
        wake?.();
      },
      onEnd(status) {
        isClosed = true;
        if (status.code !== StatusCode.OK) failure = new StatusError(status.code, status.message);
        wake?.();
      },
    },
  );
  const changed = () => new Promise<void>((resolve) => (wake = resolve));
  try {
    stream.send(messageCodec.encode(message));
    stream.send(encodeSnapshotHead(snapshot.head));
    let sent = 0;
    for await (const chunk of snapshot.chunks) {
      stream.send(chunk);
      sent += chunk.length;
      while (!isClosed && sent - stored > windowBytes) await changed();
      if (isClosed) break;
    }
    stream.end();
    while (!isClosed) await changed();
  } catch (error) {
    stream.cancel();
    throw error;
  }
  if (failure !== undefined) throw failure;
}

/** Stores a snapshot, then hands Raft the message that announced it. */
export type SnapshotReceiver = (
  message: Message,
  head: SnapshotHead,
  chunks: AsyncIterable<Uint8Array>,
  onStored: (bytes: number) => void,
) => Promise<void>;

/** The receiving side, as the handler of its stream. */
export function receiveSnapshot(
  stream: ServerStream,
  receive: SnapshotReceiver,
  onFailure: (reason: string) => void,
): ServerStreamHandlers {
  const inbox = new SnapshotInbox();
  let message: Message | undefined;
  let head: SnapshotHead | undefined;
  const begin = (announced: Message, of: SnapshotHead): void => {
    const onStored = (bytes: number): void => {
      const response = new Uint8Array(8);
      new DataView(response.buffer).setFloat64(0, bytes);
      stream.send(response);
    };
    receive(announced, of, inbox, onStored).then(
      () => stream.end(),
      (error: unknown) => {
        const reason = error instanceof Error ? error.message : String(error);
        onFailure(reason);
        stream.end({ code: StatusCode.ABORTED, message: `the snapshot was not stored: ${reason}` });
      },
    );
  };
  return {
    onMessage(bytes) {
      if (message === undefined) {
        message = messageCodec.decode(bytes);
      } else if (head === undefined) {
        const decoded = decodeSnapshotHead(bytes);
        if ('laterFormat' in decoded) {
          const reason = `snapshot format ${decoded.laterFormat} of a later version is not supported`;
          onFailure(reason);
          throw new StatusError(StatusCode.FAILED_PRECONDITION, reason);
        }
        head = decoded;
        begin(message, head);
      } else {
        inbox.push(bytes);
        // A sender that respects the window never gets here.
        if (inbox.bytes > 4 * windowBytes) inbox.end(new Error('the sender exceeded the flow-control window'));
      }
    },
    onHalfClose: () => inbox.end(),
    onClose: () => inbox.end(new Error('the connection was lost')),
  };
}
