import { DamagedDataError } from '@tikv-client/engine';
import { ReplicationError } from '@tikv-client/replication';
import type { Timer } from '@tikv-client/runtime';
import { decodeRequest, handOver, StatusCode, StatusError } from '@tikv-client/transport';
import type {
  ServerCall,
  ServerStream,
  ServerStreamHandlers,
  StreamHandler,
  UnaryHandler,
} from '@tikv-client/transport';
import { ResponseStream } from './response-stream.js';
import { Refusal } from '../store/etcd-errors.js';
import { toEtcdError } from './to-etcd-error.js';
import { metadataValue } from './call-context.js';
import type { ServedMember } from './served-member.js';

/** The number of election timeouts without a leader after which streams that require one are ended. */
const maxLeaderlessTimeouts = 3;

interface Codec<Message> {
  encode(message: Message): Uint8Array;
  decode(bytes: Uint8Array): Message;
}

/** The parts of a generated method descriptor that a server needs. */
export interface ServedMethod<Request, Response> {
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

export interface UnaryOptions<Request> {
  /** Selects the requests that a learner serves. @default none */
  readonly onLearner?: ((request: Request) => boolean) | undefined;
}

interface StreamOptions {
  /** Whether a learner serves the stream. @default false */
  readonly onLearner?: boolean;
  /** Whether the stream reports changes, so that its client would take a stall for an idle cluster. @default false */
  readonly isWatch?: boolean;
}

/** The sending half of a streaming call, with typed messages. */
export interface MessageStream<Response> {
  /** Sends a response. Returns false if the handler should wait for `onDrain`. */
  send(response: Response): boolean;
  /** The underlying stream, for responses that are already encoded. */
  readonly raw: ServerStream;
  /** Whether `send` has returned false and `onDrain` has not been called since. */
  readonly isFull: boolean;
  /** Ends the call with the status of a thrown value. */
  fail(error: unknown): void;
}

/**
 * Admission control for the calls of etcd's services. It decodes the request, and rejects it if this member is a
 * learner and learners do not serve that request, or if there is no leader and the client requires one.
 */
export class Gate {
  readonly #member: ServedMember;
  /** One function per open stream, which fails it. */
  readonly #streams = new Set<(reason: unknown) => void>();
  /** The subset of `#streams` that require a leader. */
  readonly #needLeader = new Set<(reason: unknown) => void>();
  /** The subset of `#streams` with `isWatch`. */
  readonly #watches = new Set<(reason: unknown) => void>();
  readonly #unsubscribe: () => void;
  #leaderless: Timer | undefined;

  constructor(member: ServedMember) {
    this.#member = member;
    this.#unsubscribe = member.backend.onLeaderChange((leader) => this.#leaderChanged(leader));
  }

  close(): void {
    this.#unsubscribe();
    this.#leaderless?.cancel();
  }

  endStreams(reason: Refusal): void {
    for (const end of Array.from(this.#streams)) end(reason);
  }

  endWatches(reason: Error): void {
    for (const end of Array.from(this.#watches)) end(reason);
  }

  unary<Request, Response>(
    method: ServedMethod<Request, Response>,
    handle: (request: Request, call: ServerCall) => Promise<Response> | Response,
    options: UnaryOptions<Request> = {},
  ): Record<string, UnaryHandler> {
    const encode = (response: Response): Uint8Array => method.response.encode(response);
    return { [method.path]: this.#guarded(method.request, handle, encode, options) };
  }

  /** Like `unary`, for a handler that encodes its own response. The handler must not change those bytes afterwards. */
  encoded<Request>(
    { path, request: codec }: Pick<ServedMethod<Request, unknown>, 'path' | 'request'>,
    handle: (request: Request, call: ServerCall) => Promise<Uint8Array>,
    options: UnaryOptions<Request> = {},
  ): Record<string, UnaryHandler> {
    return { [path]: this.#guarded(codec, handle, handOver, options) };
  }

  stream<Request, Response>(
    method: ServedMethod<Request, Response>,
    handle: (stream: MessageStream<Response>, call: ServerCall) => MessageHandlers<Request>,
    options: StreamOptions = {},
  ): Record<string, StreamHandler> {
    const serve: StreamHandler = (raw, call): ServerStreamHandlers => {
      this.#admit(call, options.onLearner ?? false);
      const failure = this.#failure() ?? (options.isWatch === true ? leftBehindError(this.#member) : undefined);
      if (failure !== undefined) throw failure;
      const fail = (error: unknown): void => raw.end(statusOf(withDamageStatus(error)));
      const responses = new ResponseStream(raw);
      const stream: MessageStream<Response> = {
        send: (response) => responses.send(method.response.encode(response)),
        raw: responses,
        get isFull() {
          return responses.isFull;
        },
        fail,
      };
      const handlers = handle(stream, call);
      let isClosed = false;
      const deliver = (bytes: Uint8Array): void | Promise<void> =>
        isClosed ? undefined : handlers.onMessage(decodeRequest(method.request, bytes));
      this.#streams.add(fail);
      if (options.isWatch === true) this.#watches.add(fail);
      if (requiresLeader(call)) this.#needLeader.add(fail);
      return {
        onMessage: (bytes) => responses.backpressure()?.then(() => deliver(bytes)) ?? deliver(bytes),
        onHalfClose: () => handlers.onHalfClose?.(),
        onDrain: () => {
          responses.drained();
          handlers.onDrain?.();
        },
        onClose: () => {
          isClosed = true;
          responses.drained();
          this.#streams.delete(fail);
          this.#watches.delete(fail);
          this.#needLeader.delete(fail);
          handlers.onClose?.();
        },
      };
    };
    return { [method.path]: serve };
  }

  /** Wraps a handler so that it runs only for admitted requests. */
  #guarded<Request, Response>(
    codec: Pick<Codec<Request>, 'decode'>,
    handle: (request: Request, call: ServerCall) => Promise<Response> | Response,
    encode: (response: Response) => Uint8Array,
    { onLearner }: UnaryOptions<Request>,
  ): UnaryHandler {
    return async (bytes, call) => {
      const request = decodeRequest(codec, bytes);
      this.#admit(call, onLearner?.(request) ?? false);
      try {
        return encode(await handle(request, call));
      } catch (error) {
        throw withDamageStatus(error);
      }
    };
  }

  #admit(call: ServerCall, onLearner: boolean): void {
    const { status } = this.#member.backend;
    if (status.isLearner && !onLearner) throw new Refusal('not-for-learners');
    if (status.leader === undefined && requiresLeader(call)) throw new Refusal('no-leader');
  }

  /** Returns the error to report if this member's storage has failed, and otherwise `undefined`. */
  #failure(): unknown {
    const { failure } = this.#member.backend.status;
    return failure && memberFailed(failure);
  }

  #leaderChanged(leader: bigint | undefined): void {
    if (leader !== undefined) {
      this.#leaderless?.cancel();
      this.#leaderless = undefined;
      return;
    }
    const failure = this.#failure();
    // After a storage failure this member applies no more changes. End all streams, because their clients could not
    // distinguish that silence from an idle cluster.
    if (failure !== undefined) for (const end of Array.from(this.#streams)) end(failure);
    if (this.#leaderless !== undefined) return;
    this.#leaderless = this.#member.clock.setTimer(
      maxLeaderlessTimeouts * this.#member.options.electionTimeoutMs,
      () => {
        this.#leaderless = undefined;
        for (const end of Array.from(this.#needLeader)) end(new Refusal('no-leader'));
      },
    );
  }
}

export interface MessageHandlers<Request> {
  /** See `ServerStreamHandlers.onMessage`. */
  onMessage(request: Request): void | Promise<void>;
  onHalfClose?(): void;
  onDrain?(): void;
  onClose?(): void;
}

/** Returns the error that sends clients elsewhere, if a quorum advances while this member's disk is stalled. */
export function leftBehindError({ backend }: ServedMember): Error | undefined {
  const { stall } = backend.status;
  if (stall?.isLeftBehind !== true) return undefined;
  return new StatusError(StatusCode.UNAVAILABLE, `etcdserver: the member has fallen behind: ${stall.reason}`);
}

function memberFailed({ message }: Error): unknown {
  return toEtcdError(new ReplicationError('storage-failed', `the member has failed: ${message}`));
}

/** Damage has stopped this member, so the status sends the client to another one. */
function withDamageStatus(error: unknown): unknown {
  return DamagedDataError.is(error) ? memberFailed(error) : error;
}

function requiresLeader(call: ServerCall): boolean {
  return metadataValue(call, 'hasleader') === 'true';
}

function statusOf(error: unknown): NonNullable<Parameters<ServerStream['end']>[0]> {
  if (error instanceof Error && 'status' in error) {
    return error.status as NonNullable<Parameters<ServerStream['end']>[0]>;
  }
  return { code: 2, message: error instanceof Error ? error.message : String(error) };
}
