import type { Message } from '@tikv-client/raft';
import type { Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import type { DataStreams } from './data-streams.js';
import { removedMessage } from './peer-link.js';
import { decodeAddressing, decodeMessages, isDataStream, peerPaths, receiverMetadata } from './peer-protocol.js';
import type { PeerAddressing } from './peer-protocol.js';
import { receiveSnapshot } from './snapshot-transfer.js';
import type { SnapshotReceiver } from './snapshot-transfer.js';

/** The member behind a peer port. */
export interface PeerHost {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  readonly logger: Logger;
  readonly dataStreams: DataStreams;
  wasRemoved(member: bigint): boolean;
  /** A member has connected, which is served at these URLs. Returns what to call when the connection is over. */
  welcome(member: bigint, peerUrls: readonly string[]): () => void;
  receive(messages: readonly Message[]): void;
  readonly receiveSnapshot: SnapshotReceiver;
  answer(question: Uint8Array, from: bigint): Promise<Uint8Array>;
  /** What a member that joins needs to know. */
  describeCluster(): Uint8Array;
}

/** What a member serves to the others. */
export function peerHandlers(host: PeerHost): Handlers {
  return {
    unary: {
      [peerPaths.ask]: (request, call) => host.answer(request, admit(call, host).from),
      [peerPaths.cluster]: () => host.describeCluster(),
    },
    stream: {
      [peerPaths.messages]: (stream, call) => {
        const { from, peerUrls = [] } = admit(call, host);
        call.sendMetadata(receiverMetadata);
        let leave: (() => void) | undefined;
        if (isDataStream(call.metadata)) leave = host.dataStreams.add(from, stream);
        else if (peerUrls.length > 0) leave = host.welcome(from, peerUrls);
        return {
          onClose: () => leave?.(),
          onMessage(batch) {
            if (host.wasRemoved(from)) throw new StatusError(StatusCode.FAILED_PRECONDITION, removedMessage);
            host.receive(decodeMessages(batch));
          },
        };
      },
      [peerPaths.snapshot]: (stream, call) => {
        const { from } = admit(call, host);
        return receiveSnapshot(stream, host.receiveSnapshot, (reason) =>
          host.logger.warn('could not receive a snapshot', { peer: from.toString(16), reason }),
        );
      },
    },
  };
}

/** Members of other clusters are turned away, and so are messages for a member that used to be here. */
function admit(call: ServerCall, host: PeerHost): PeerAddressing {
  const addressing = decodeAddressing(call.metadata);
  const refuse = (reason: string): StatusError => {
    const sender = typeof addressing === 'string' ? {} : { peer: addressing.from.toString(16) };
    host.logger.warn('rejected a request from a peer', { ...sender, 'remote-addr': call.peer, reason });
    return new StatusError(StatusCode.FAILED_PRECONDITION, reason);
  };
  if (typeof addressing === 'string') throw refuse(addressing);
  const { clusterId, from, to } = addressing;
  if (clusterId !== host.clusterId) {
    throw refuse(`cluster ID mismatch: this is ${host.clusterId.toString(16)}, not ${clusterId.toString(16)}`);
  }
  if (to !== host.memberId) {
    throw refuse(`member ID mismatch: this is ${host.memberId.toString(16)}, not ${to.toString(16)}`);
  }
  if (host.wasRemoved(from)) throw refuse(removedMessage);
  return addressing;
}
