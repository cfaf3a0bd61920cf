import { ReplicationError } from '@tikv-client/raft-node';
import type { Timer } from '@tikv-client/runtime';
import { decodeRequest } from '@tikv-client/transport';
import type {
  ServerCall,
  ServerStream,
  ServerStreamHandlers,
  StreamHandler,
  UnaryHandler,
} from '@tikv-client/transport';
import { Answers } from './answers.js';
import { Refusal } from '../store/refusal.js';
import { refusalFor } from './refuse-replication.js';
import { metadataValue } from './served-member.js';
import type { ServedMember } from './served-member.js';

/** Election timeouts without a leader after which streams that asked for one end. */
const patience = 3;

interface Codec<Message> {
  encode(message: Message): Uint8Array;
  decode(bytes: Uint8Array): Message;
}

/** A method table's entry, as far as a server needs it. */
export interface ServedMethod<Request, Response> {
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

export interface UnaryOptions<Request> {
  /** Which requests a learner answers. @default none */
  readonly onLearner?: ((request: Request) => boolean) | undefined;
  /** Which requests wait for the leader by themselves before they show anything of this member's state. @default none */
  readonly isLinearizable?: ((request: Request) => boolean) | undefined;
}

/** Sends and takes messages instead of bytes. */
export interface MessageStream<Response> {
  /** False: wait for `onDrain`. */
  send(response: Response): boolean;
  /** For what is encoded by hand. */
  readonly raw: ServerStream;
  /** `send` has answered false, and `onDrain` has not come yet. */
  readonly isFull: boolean;
  /** Ends the call with the status that a thrown value stands for. */
  fail(error: unknown): void;
}

/** What stands before every call: who may be served now, and whether the caller insists on a leader. */
export class Gate {
  readonly #member: ServedMember;
  /** Ends each open stream with a reason. */
  readonly #streams = new Set<(reason: unknown) => void>();
  /** Those that end when there is no leader for too long. */
  readonly #needLeader = new Set<(reason: unknown) => void>();
  readonly #unlisten: () => void;
  #leaderless: Timer | undefined;

  constructor(member: ServedMember) {
    this.#member = member;
    this.#unlisten = member.replicator.onLeaderChange((leader) => this.#leaderChanged(leader));
  }

  close(): void {
    this.#unlisten();
    this.#leaderless?.cancel();
  }

  endStreams(reason: Refusal): void {
    for (const end of Array.from(this.#streams)) end(reason);
  }

  unary<Request, Response>(
    method: ServedMethod<Request, Response>,
    handle: (request: Request, call: ServerCall) => Promise<Response> | Response,
    options: UnaryOptions<Request> = {},
  ): Record<string, UnaryHandler> {
    const serve = this.#admitting(method.request, handle, options);
    return { [method.path]: async (bytes, call) => method.response.encode(await serve(bytes, call)) };
  }

  /** As `unary`, for answers that are encoded by hand. */
  encoded<Request>(
    { path, request: codec }: Pick<ServedMethod<Request, unknown>, 'path' | 'request'>,
    handle: (request: Request, call: ServerCall) => Promise<Uint8Array>,
    options: UnaryOptions<Request> = {},
  ): Record<string, UnaryHandler> {
    const serve = this.#admitting(codec, handle, options);
    return { [path]: async (bytes, call) => await serve(bytes, call) };
  }

  stream<Request, Response>(
    method: ServedMethod<Request, Response>,
    handle: (stream: MessageStream<Response>, call: ServerCall) => MessageHandlers<Request>,
    options: { readonly onLearner?: boolean } = {},
  ): Record<string, StreamHandler> {
    const serve: StreamHandler = (raw, call): ServerStreamHandlers => {
      this.#admit(call, options.onLearner ?? false);
      const failure = this.#failure();
      if (failure !== undefined) throw failure;
      const fail = (error: unknown): void => raw.end(statusOf(error));
      const answers = new Answers(raw);
      const stream: MessageStream<Response> = {
        send: (response) => answers.send(method.response.encode(response)),
        raw: answers,
        get isFull() {
          return answers.isFull;
        },
        fail,
      };
      const handlers = handle(stream, call);
      let isOver = false;
      const take = (bytes: Uint8Array): void | Promise<void> =>
        isOver ? undefined : handlers.onMessage(decodeRequest(method.request, bytes));
      const catchUpAndTake = (bytes: Uint8Array): void | Promise<void> =>
        this.#member.replicator.attend()?.then(() => take(bytes)) ?? take(bytes);
      this.#streams.add(fail);
      if (wantsLeader(call)) this.#needLeader.add(fail);
      return {
        onMessage: (bytes) => answers.room()?.then(() => catchUpAndTake(bytes)) ?? catchUpAndTake(bytes),
        onHalfClose: () => handlers.onHalfClose?.(),
        onDrain: () => {
          answers.drained();
          handlers.onDrain?.();
        },
        onClose: () => {
          isOver = true;
          answers.drained();
          this.#streams.delete(fail);
          this.#needLeader.delete(fail);
          handlers.onClose?.();
        },
      };
    };
    return { [method.path]: serve };
  }

  /** Serves a call that may be served now. */
  #admitting<Request, Response>(
    codec: Pick<Codec<Request>, 'decode'>,
    handle: (request: Request, call: ServerCall) => Promise<Response> | Response,
    { onLearner, isLinearizable }: UnaryOptions<Request>,
  ): (bytes: Uint8Array, call: ServerCall) => Promise<Response> | Response {
    const member = this.#member;
    return (bytes, call) => {
      const request = decodeRequest(codec, bytes);
      this.#admit(call, onLearner?.(request) ?? false);
      // Who calls is looked up in the state, too.
      const seesState = isLinearizable?.(request) !== true || member.mayHaveCaller(call);
      const behind = seesState ? member.replicator.attend() : undefined;
      return behind === undefined ? handle(request, call) : behind.then(() => handle(request, call));
    };
  }

  #admit(call: ServerCall, onLearner: boolean): void {
    const { status } = this.#member.replicator;
    if (status.isLearner && !onLearner) throw new Refusal('not-for-learners');
    if (status.leader === undefined && wantsLeader(call)) throw new Refusal('no-leader');
  }

  /** Why this member is told of no changes any more. */
  #failure(): unknown {
    const { failure } = this.#member.replicator.status;
    return failure && refusalFor(new ReplicationError('storage-failed', `the member has failed: ${failure.message}`));
  }

  #leaderChanged(leader: bigint | undefined): void {
    if (leader !== undefined) {
      this.#leaderless?.cancel();
      this.#leaderless = undefined;
      return;
    }
    const failure = this.#failure();
    // Nothing will ever come on them, and their clients would not know.
    if (failure !== undefined) for (const end of Array.from(this.#streams)) end(failure);
    if (this.#leaderless !== undefined) return;
    this.#leaderless = this.#member.clock.setTimer(patience * this.#member.options.electionTimeoutMs, () => {
      this.#leaderless = undefined;
      for (const end of Array.from(this.#needLeader)) end(new Refusal('no-leader'));
    });
  }
}

export interface MessageHandlers<Request> {
  /** As in `ServerStreamHandlers`. */
  onMessage(request: Request): void | Promise<void>;
  onHalfClose?(): void;
  onDrain?(): void;
  onClose?(): void;
}

function wantsLeader(call: ServerCall): boolean {
  return metadataValue(call, 'hasleader') === 'true';
}

function statusOf(error: unknown): NonNullable<Parameters<ServerStream['end']>[0]> {
  if (error instanceof Error && 'status' in error) {
    return error.status as NonNullable<Parameters<ServerStream['end']>[0]>;
  }
  return { code: 2, message: error instanceof Error ? error.message : String(error) };
}
