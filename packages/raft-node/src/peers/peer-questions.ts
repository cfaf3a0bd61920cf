import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Status } from '@tikv-client/transport';
import type { PendingCall } from '../model/pending-calls.js';
import { ReplicationError } from '../model/replication-error.js';
import type { ReplicationErrorCode } from '../model/replication-error.js';
import type { Peers } from './peers.js';
import { encodeAddressing, peerPaths } from './peer-protocol.js';

/** What a question is about: the service above, or the members themselves. */
export type QuestionKind = 'service' | 'promote';
export type Answerer = (question: Uint8Array, from: bigint) => Uint8Array | Promise<Uint8Array>;

const kinds: readonly QuestionKind[] = ['service', 'promote'];
const codeName = 'x-replication-error';

/** Questions from member to member, beside the log. A `ReplicationError` of the one that answers arrives as one. */
export class PeerQuestions {
  readonly #peers: Peers;
  readonly #answerers = new Map<QuestionKind, Answerer>();

  constructor(peers: Peers) {
    this.#peers = peers;
  }

  on(kind: QuestionKind, answer: Answerer): void {
    this.#answerers.set(kind, answer);
  }

  ask(to: bigint, kind: QuestionKind, question: Uint8Array, call: PendingCall<Uint8Array>): void {
    if (to === this.#peers.self) {
      this.#answer(kind, question, to).then(
        (answer) => call.resolve(answer),
        (error: unknown) => call.reject(error),
      );
      return;
    }
    const channel = this.#peers.channel(to);
    if (channel === undefined) {
      call.reject(new ReplicationError('member-not-found', `there is no other member ${to.toString(16)}`));
      return;
    }
    const request = new Uint8Array(1 + question.length);
    request[0] = kinds.indexOf(kind);
    request.set(question, 1);
    const metadata = encodeAddressing(this.#peers.addressing(to));
    // The call above knows the deadline, and cancels.
    const cancel = channel.unary(peerPaths.ask, request, { deadline: Infinity, metadata }, (failure, answer) => {
      if (failure === undefined) call.resolve(answer!);
      else call.reject(errorOf(failure, to));
    });
    call.promise.catch(cancel);
  }

  /** For the peer port. */
  async answer(request: Uint8Array, from: bigint): Promise<Uint8Array> {
    const kind = kinds[request[0] ?? -1];
    if (kind === undefined) throw new StatusError(StatusCode.UNIMPLEMENTED, 'a question of an unknown kind');
    try {
      return await this.#answer(kind, request.subarray(1), from);
    } catch (error) {
      if (!(error instanceof ReplicationError)) throw error;
      throw new StatusError(StatusCode.ABORTED, error.message, [[codeName, error.code]]);
    }
  }

  async #answer(kind: QuestionKind, question: Uint8Array, from: bigint): Promise<Uint8Array> {
    const answer = this.#answerers.get(kind);
    if (answer === undefined)
      throw new ReplicationError('peer-unreachable', 'the member does not answer questions yet');
    return answer(question, from);
  }
}

function errorOf({ code, message, metadata }: Status, to: bigint): Error {
  const known = code === StatusCode.ABORTED ? metadata?.find(([name]) => name === codeName)?.[1] : undefined;
  if (typeof known === 'string') return new ReplicationError(known as ReplicationErrorCode, message);
  return new ReplicationError('peer-unreachable', `member ${to.toString(16)}: ${message}`);
}
