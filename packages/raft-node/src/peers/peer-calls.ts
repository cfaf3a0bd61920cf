import { ReplicationError } from '@tikv-client/replication';
import type { PeerHandler, ReplicationErrorCode } from '@tikv-client/replication';
import type { PendingCall } from '@tikv-client/replication/internal';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Status } from '@tikv-client/transport';
import { encodeAddressing, peerPaths } from './peer-protocol.js';
import type { Peers } from './peers.js';

/**
 * Which handler a call is for: the one set with `RaftNode.setPeerHandler`, or a built-in one that promotes a learner
 * or reports the member's progress.
 */
export type PeerCallKind = 'service' | 'promote' | 'progress';

const kinds: readonly PeerCallKind[] = ['service', 'promote', 'progress'];
const codeHeader = 'x-replication-error';

/**
 * Unary RPCs between members that are not replicated through Raft. A handler's `ReplicationError` reaches the caller
 * with its code.
 */
export class PeerCalls {
  readonly #peers: Peers;
  readonly #handlers = new Map<PeerCallKind, PeerHandler>();

  constructor(peers: Peers) {
    this.#peers = peers;
  }

  setHandler(kind: PeerCallKind, handler: PeerHandler): void {
    this.#handlers.set(kind, handler);
  }

  /** Sends a request, and settles `call` with the response. */
  send(to: bigint, kind: PeerCallKind, payload: Uint8Array, call: PendingCall<Uint8Array>): void {
    if (to === this.#peers.self) {
      this.#dispatch(kind, payload, to).then(
        (response) => call.resolve(response),
        (error: unknown) => call.reject(error),
      );
      return;
    }
    const channel = this.#peers.channel(to);
    if (channel === undefined) {
      call.reject(new ReplicationError('member-not-found', `there is no other member ${to.toString(16)}`));
      return;
    }
    const request = new Uint8Array(1 + payload.length);
    request[0] = kinds.indexOf(kind);
    request.set(payload, 1);
    const metadata = encodeAddressing(this.#peers.addressing(to));
    // The RPC needs no deadline: `call` has one, and the RPC is cancelled when `call` fails.
    const cancel = channel.unary(peerPaths.call, request, { deadline: Infinity, metadata }, (failure, response) => {
      if (failure === undefined) call.resolve(response!);
      else call.reject(errorOf(failure, to));
    });
    call.promise.catch(cancel);
  }

  /** Serves a request that arrived on the peer port. */
  async serve(request: Uint8Array, from: bigint): Promise<Uint8Array> {
    const kind = kinds[request[0] ?? -1];
    if (kind === undefined) throw new StatusError(StatusCode.UNIMPLEMENTED, 'unknown kind of peer call');
    try {
      return await this.#dispatch(kind, request.subarray(1), from);
    } catch (error) {
      if (!(error instanceof ReplicationError)) throw error;
      throw new StatusError(StatusCode.ABORTED, error.message, [[codeHeader, error.code]]);
    }
  }

  async #dispatch(kind: PeerCallKind, payload: Uint8Array, from: bigint): Promise<Uint8Array> {
    const handler = this.#handlers.get(kind);
    if (handler === undefined) throw new ReplicationError('peer-unreachable', 'the member has no peer handler yet');
    return handler(payload, from);
  }
}

function errorOf({ code, message, metadata }: Status, to: bigint): Error {
  const known = code === StatusCode.ABORTED ? metadata?.find(([name]) => name === codeHeader)?.[1] : undefined;
  if (typeof known === 'string') return new ReplicationError(known as ReplicationErrorCode, message);
  return new ReplicationError('peer-unreachable', `member ${to.toString(16)}: ${message}`);
}
