import type { TikvError } from '@tikv-client/errors';
import type { Command, kvrpcpb } from '@tikv-client/kvproto';
import type { ChannelState } from '@tikv-client/transport';

/**
 * Expected size of a response. A request with a `large` response is sent as a unary call, on a separate connection for
 * large responses. Requests with an `unsure` size share a separate stream. If one of their responses turns out too
 * large, that stream and all its requests fail. Both kinds are limited to 32 MiB, and a larger response is rejected as
 * soon as its length is known (`RpcError.tooLarge`).
 */
export type AnswerSize = 'small' | 'unsure' | 'large';

/** Encoded sizes of messages, without framing overhead. */
export interface MessageBytes {
  sent: number;
  received: number;
}

/** Options of one request to a store. */
export interface SendOptions {
  /**
   * Deadline on the clock's monotonic scale, in milliseconds. It ends the request even if data is still being
   * transferred.
   */
  readonly deadline: number;
  /**
   * Inactivity timeout. The request fails with DEADLINE_EXCEEDED after waiting this long while no large message is
   * being transferred on its connection, in either direction.
   * @default Infinity
   */
  readonly silenceMs?: number | undefined;
  /**
   * Expected size of the response. Other requests do not queue behind a response that is not `small`.
   * @default 'small'
   */
  readonly answer?: AnswerSize | undefined;
  /** `host:port` of the target store. The addressed store then forwards the request and its response. */
  readonly forwardTo?: string | undefined;
  /** Cancels the request with status CANCELLED, and drops a late response. The caller should throw `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
  /** Counters to which the sizes of the request and response are added. */
  readonly traffic?: MessageBytes | undefined;
  /** `false` sends a unary call even if the command could be batched. @default true */
  readonly batch?: boolean | undefined;
}

/**
 * Receives the outcome of one request, exactly once and never before `send` has returned. `error` is usually an
 * `RpcError`, a `StoreLimitError`, a `BodyMissingError` or a `ClosedError`. It runs in the async context of the `send`
 * call.
 */
export type SendDone<Res> = (error: TikvError | undefined, response: Res | undefined) => void;

/**
 * Result of a store probe. `unknown` means that the store reported no definite status, or that the probe did not
 * finish.
 */
export type Liveness = 'reachable' | 'unreachable' | 'unknown';

/**
 * Load and health data that a store attaches to batch responses. It is reported when the load changes or health
 * feedback arrives.
 */
export interface StoreFeedback {
  /**
   * TiKV's `transport_layer_load`: the total CPU use of its gRPC threads, in percent of one core. 0 if not reported.
   */
  readonly transportLayerLoad: number;
  /** The store's health feedback, if the response had any. */
  readonly health?: kvrpcpb.HealthFeedback | undefined;
}

/** Receives the feedback of the store at `address`. */
export type FeedbackListener = (address: string, feedback: StoreFeedback) => void;

/** Sends requests to stores by address. It uses callbacks, so that only the public API pays for a promise. */
export interface StoreRpc {
  /** Sends one request. Never throws: every outcome arrives in `done`. */
  send<Req, Res>(
    address: string,
    command: Command<Req, Res>,
    request: Req,
    options: SendOptions,
    done: SendDone<Res>,
  ): void;
  /**
   * Queries the store's health service over a new connection. Concurrent calls for an address share one probe. Never
   * rejects.
   */
  liveness(address: string, deadline?: number): Promise<Liveness>;
  /**
   * Why the last `liveness` probe of an address failed, or `undefined` if it succeeded or none has run. The result of
   * `createStoreRpc` always has this method.
   */
  lastError?(address: string): string | undefined;
  /** @deprecated Use `lastError`. */
  obstacle(address: string): string | undefined;
  /**
   * Closes the address's connection pool if it has this `version` (`RpcError.poolVersion`), or any pool with
   * `Infinity`. Newer pools stay open. With `unlessConnected`, a pool that has a working connection also stays open.
   */
  closeAddress(address: string, version: number, unlessConnected?: boolean): void;
  /** Registers a listener for the feedback in batch responses. Returns a function that removes it. */
  onHealthFeedback(listener: FeedbackListener): () => void;
  debugSnapshot(): StoreRpcSnapshot;
  /** Fails every pending request with `ClosedError` and closes all connections. Idempotent. */
  close(): void;
}

/** The current state of a `StoreRpc`, for debugging. */
export interface StoreRpcSnapshot {
  readonly closed: boolean;
  readonly stores: readonly StorePoolSnapshot[];
  /** With `addressMap`: the mapped addresses that have been used, by advertised address. */
  readonly mappedAddresses?: Readonly<Record<string, string>> | undefined;
}

/** The current state of one store's connection pool. */
export interface StorePoolSnapshot {
  readonly address: string;
  readonly poolVersion: number;
  readonly unaryInFlight: number;
  readonly transportLayerLoad: number;
  readonly connections: readonly StoreConnectionSnapshot[];
}

/** The current state and counters of one connection. */
export interface StoreConnectionSnapshot {
  readonly state: ChannelState;
  /** Whether a BatchCommands stream is open. */
  readonly streaming: boolean;
  readonly queued: number;
  readonly inFlight: number;
  readonly streamsOpened: number;
  readonly framesSent: number;
  readonly requestsSent: number;
  /** Average requests per BatchCommands message: `requestsSent / framesSent`, or 0 before the first message. */
  readonly requestsPerFrame: number;
  /** Responses without a waiting request: late responses to cancelled requests, and duplicates. */
  readonly outdatedAnswers: number;
  /** How often requests were delayed because the store was overloaded. See `maxBatchWaitMs`. */
  readonly overloadWaits: number;
}
