import type { TikvError } from '@tikv-client/errors';
import type { Command, kvrpcpb } from '@tikv-client/kvproto';
import type { ChannelState } from '@tikv-client/transport';

/**
 * `large`: the answer travels by itself, over a connection for such answers. `unsure`: in the frames of a stream of its kind, which
 * ends, and with it the requests on it, if an answer is too long after all. Neither takes more than 32 MiB: what is longer is refused
 * when it begins (`RpcError.tooLarge`).
 */
export type AnswerSize = 'small' | 'unsure' | 'large';

/** Bytes of messages as they are encoded, without what frames and connections add. */
export interface MessageBytes {
  sent: number;
  received: number;
}

/** Settings of one request to a store. */
export interface SendOptions {
  /** Absolute deadline on the clock's monotonic scale, in milliseconds: the request's end, whatever moves. */
  readonly deadline: number;
  /**
   * Ends the request sooner: when it has waited for so long and nothing moves, that is, no large message is on its way over its
   * connection in either direction. Status DEADLINE_EXCEEDED, too. @default Infinity
   */
  readonly silenceMs?: number | undefined;
  /** How large the answer will be. Others do not wait behind one that is not `small`. @default 'small' */
  readonly answer?: AnswerSize | undefined;
  /** `host:port` of the store that the request is for: the one at the address passes it on, and the answer back. */
  readonly forwardTo?: string | undefined;
  /** Ends the request at once with status CANCELLED; a late answer is dropped. The caller throws `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
  /** What the request and its answer take is added to this. */
  readonly traffic?: MessageBytes | undefined;
  /** False sends the command as a unary call although it could travel inside BatchCommands. @default true */
  readonly batch?: boolean | undefined;
}

/**
 * Receives the outcome of one request, exactly once and never before `send` has returned. `error` is an `RpcError`,
 * a `BodyMissingError` (the store answered without a body) or a `ClosedError`. It runs in the async context of the `send` call.
 */
export type SendDone<Res> = (error: TikvError | undefined, response: Res | undefined) => void;

/** What a probe of a store found. `unknown`: the store runs but says neither yes nor no, or the probe was not finished. */
export type Liveness = 'reachable' | 'unreachable' | 'unknown';

/** What a store says of itself in passing, with its answers to batches: told when the load changes or health feedback came. */
export interface StoreFeedback {
  /** TiKV's `transport_layer_load`: the CPU time of its gRPC threads together, in percent of one core. 0 when it did not say. */
  readonly transportLayerLoad: number;
  /** Absent when the answer carried none. */
  readonly health?: kvrpcpb.HealthFeedback | undefined;
}

export type FeedbackListener = (address: string, feedback: StoreFeedback) => void;

/** Requests to stores by address. Callbacks inside; the promise belongs to the public edge. */
export interface StoreRpc {
  /** Sends one request. Never throws: every outcome arrives in `done`. */
  send<Req, Res>(
    address: string,
    command: Command<Req, Res>,
    request: Req,
    options: SendOptions,
    done: SendDone<Res>,
  ): void;
  /** Asks the store's health service over a new connection; callers of one address at one time share one probe. Never rejects. */
  liveness(address: string, deadline?: number): Promise<Liveness>;
  /** What the last `liveness` of an address met, in words; undefined when it was answered or has not been asked. */
  obstacle(address: string): string | undefined;
  /**
   * Closes the pool of an address that has this `version` (`RpcError.poolVersion`), or all with `Infinity`; newer pools stay, and
   * with `unlessConnected` those that have a connection that is up.
   */
  closeAddress(address: string, version: number, unlessConnected?: boolean): void;
  /** Calls `listener` with what stores report in batch answers. Returns a function that removes it. */
  onHealthFeedback(listener: FeedbackListener): () => void;
  debugSnapshot(): StoreRpcSnapshot;
  /** Ends every request with `ClosedError` and closes all connections. Idempotent. */
  close(): void;
}

export interface StoreRpcSnapshot {
  readonly closed: boolean;
  readonly stores: readonly StorePoolSnapshot[];
  /** With `addressMap`: the mapped addresses that have been used, by advertised address. */
  readonly mappedAddresses?: Readonly<Record<string, string>> | undefined;
}

export interface StorePoolSnapshot {
  readonly address: string;
  readonly poolVersion: number;
  readonly unaryInFlight: number;
  readonly transportLayerLoad: number;
  readonly connections: readonly StoreConnectionSnapshot[];
}

export interface StoreConnectionSnapshot {
  readonly state: ChannelState;
  /** Whether a BatchCommands stream is open. */
  readonly streaming: boolean;
  readonly queued: number;
  readonly inFlight: number;
  readonly streamsOpened: number;
  readonly framesSent: number;
  readonly requestsSent: number;
  /** `requestsSent / framesSent`; 0 before the first frame. */
  readonly requestsPerFrame: number;
  /** Answers whose id nobody waits for: late ones of cancelled requests, or duplicates. */
  readonly outdatedAnswers: number;
  /** How often requests waited for others because the store was overloaded: see `maxBatchWaitMs`. */
  readonly overloadWaits: number;
}
