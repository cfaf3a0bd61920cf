import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { encodeClusterDescription } from '../peers/cluster-description.js';
import { compareOrigins } from '../peers/compare-origins.js';
import type { PeerCalls } from '../peers/peer-calls.js';
import { removedMessage } from '../peers/peer-link.js';
import { decodeAddressing, decodeMessages, isDataStream, peerPaths, receiverMetadata } from '../peers/peer-protocol.js';
import type { PeerAddressing } from '../peers/peer-protocol.js';
import { receiveSnapshot } from '../peers/snapshot-transfer.js';
import { EntrySlab } from '../replication/entry-slab.js';
import type { RaftDriver } from '../replication/raft-driver.js';

/** Creates the gRPC service that a member serves on its peer port. */
export function peerHandlers(driver: RaftDriver, peerCalls: PeerCalls): Handlers {
  const { peers, snapshots, rateLimitedLogger: logger } = driver;
  const slab = new EntrySlab();
  return {
    unary: {
      [peerPaths.call]: (request, call) => peerCalls.serve(request, admit(call, driver).from),
      [peerPaths.cluster]: () => encodeClusterDescription({ clusterId: peers.clusterId, members: driver.members }),
    },
    stream: {
      [peerPaths.messages]: (stream, call) => {
        const { from, peerUrls = [] } = admit(call, driver);
        call.sendMetadata(receiverMetadata);
        let unregister: (() => void) | undefined;
        if (isDataStream(call.metadata)) unregister = peers.dataStreams.add(from, stream);
        else if (peerUrls.length > 0) unregister = peers.onInboundConnection(from, peerUrls);
        return {
          onClose: () => unregister?.(),
          onMessage(batch) {
            if (driver.applier.membership.wasRemoved(from)) {
              throw new StatusError(StatusCode.FAILED_PRECONDITION, removedMessage);
            }
            for (const message of decodeMessages(batch)) driver.receive(slab.adopt(message, batch));
          },
        };
      },
      [peerPaths.snapshot]: (stream, call) => {
        const { from } = admit(call, driver);
        // Snapshots that cannot be installed would pile up on the disk.
        if (driver.stats.isInstalling || !driver.backlog.admits()) {
          throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, "the member's state machine is still busy");
        }
        return receiveSnapshot(stream, snapshots.receive.bind(snapshots), (reason) =>
          logger.warn('could not receive a snapshot', { peer: from.toString(16), reason }),
        );
      },
    },
  };
}

/** Rejects calls from other clusters, other histories and removed members, and calls for this address's earlier member. */
function admit(call: ServerCall, { id, peers, applier, committed, rateLimitedLogger }: RaftDriver): PeerAddressing {
  const addressing = decodeAddressing(call.metadata);
  const rejection = (reason: string): StatusError => {
    const sender = typeof addressing === 'string' ? {} : { peer: addressing.from.toString(16) };
    rateLimitedLogger.warn('rejected a request from a peer', { ...sender, 'remote-addr': call.peer, reason });
    return new StatusError(StatusCode.FAILED_PRECONDITION, reason);
  };
  if (typeof addressing === 'string') throw rejection(addressing);
  const { clusterId, from, to } = addressing;
  if (clusterId !== peers.clusterId) {
    throw rejection(`cluster ID mismatch: this is ${peers.clusterId.toString(16)}, not ${clusterId.toString(16)}`);
  }
  if (to !== id) throw rejection(`member ID mismatch: this is ${id.toString(16)}, not ${to.toString(16)}`);
  // This comes first, because a removal in another history must not stop the caller.
  const { mismatch, adopt } = compareOrigins(
    { origin: peers.origin, membership: applier.membership, committed },
    addressing,
  );
  if (mismatch !== undefined) throw rejection(mismatch);
  if (applier.membership.wasRemoved(from)) throw rejection(removedMessage);
  if (adopt !== undefined) peers.adopt(adopt);
  return addressing;
}
