import type { Backoffer } from '@tikv-client/backoff';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Region } from '@tikv-client/region-cache';
import type { CallLimits } from '@tikv-client/runtime';
import type { RouteOptions } from './decide/select-options.js';
import type { RpcInterceptor } from './interceptors/intercepted.js';

/** The fields of `kvrpcpb.Context` that a caller may set. */
export type ContextFields = Partial<
  Pick<
    kvrpcpb.Context,
    | 'isolationLevel'
    | 'priority'
    | 'notFillCache'
    | 'syncLog'
    | 'resolvedLocks'
    | 'committedLocks'
    | 'taskId'
    | 'resourceGroupTag'
    | 'resourceControlContext'
    | 'requestSource'
    | 'txnSource'
    | 'diskFullOpt'
    | 'isRetryRequest'
    | 'traceId'
    | 'traceControlFlags'
  >
>;

/**
 * Flags that select what a store records in its own trace of a request with a `traceId`. Combine them with `|` as
 * `traceControlFlags`. `immediateLog` logs the trace even if the request was not slow.
 */
export const traceFlags = Object.freeze({ immediateLog: 1n, requests: 2n, writeDetails: 4n, readDetails: 8n });

/**
 * Decides whether an attempt may be sent. Returning `undefined` allows it. A promise delays the attempt until it
 * resolves, and the gate is then called again. A rejection fails the call. `request.context` is that of the attempt,
 * and keys have no keyspace prefix yet.
 */
export type RequestGate = (
  command: { readonly name: string },
  request: object,
  limits: CallLimits,
) => Promise<void> | undefined;

/** Options of one request. Exactly one of `key` and `region` is set. */
export interface SendOptions extends RouteOptions {
  /** The request goes to the region of this key, wherever that moves. */
  readonly key?: Uint8Array | undefined;
  /** The request goes to the region of the key just before `key` (reverse scans); `key` must not be empty. */
  readonly before?: boolean | undefined;
  /**
   * Prefetches the following regions on a cache miss, for callers that scan forwards. Cannot be combined with `before`.
   */
  readonly ahead?: boolean | undefined;
  /** Sends the request to this version of the region. If it has changed, the call resolves to `regroup`. */
  readonly region?: Region | undefined;
  /** Absolute, on the monotonic scale of the clock. Bounds lookups, attempts and backoffs together. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /**
   * False: an attempt that may have been applied ends the call with `UndeterminedError` and is not retried. That is an
   * attempt without a response, or with a region error that a store can return after proposing the write. @default true
   */
  readonly repeatable?: boolean | undefined;
  /**
   * Marks a request that decides an outcome, such as the commit of a primary key. It is retried normally, but if the
   * call fails after an attempt with an unknown outcome, it fails with `UndeterminedError`.
   * @default false
   */
  readonly decisive?: boolean | undefined;
  /**
   * Called after an attempt that may have been applied without a response, possibly more than once. Unlike `decisive`,
   * it also reports such an attempt if a retry gets a response, because the earlier request may still reach the store.
   */
  readonly onOutcomeUnknown?: (() => void) | undefined;
  /** @deprecated Use `onOutcomeUnknown`. */
  readonly onUnheard?: (() => void) | undefined;
  /**
   * For reads of values: the maximum number in the response. With `key`, a request function receives how many to
   * request at once, based on the region's recent value sizes. With `region`, all are requested.
   */
  readonly items?: number | undefined;
  /** Consulted before every attempt. `RegionRequester.gated` sets it. */
  readonly gate?: RequestGate | undefined;
  /** Called when an attempt has waited for admission, before its request is built again. */
  readonly onAdmissionWait?: (() => void) | undefined;
  /** Name of the operation in errors. @default the command's name */
  readonly operation?: string | undefined;
  /**
   * Inactivity timeout of an attempt, in milliseconds. Below 30 s, a read then moves to the next replica without a
   * backoff. Once all replicas have timed out, the requester's timeout applies.
   * @default the requester's, and 500 for the first attempt of a stale or follower read that another replica can serve
   */
  readonly attemptTimeoutMs?: number | undefined;
  /** Returns the backoffer, when the first retry needs it. Calls that share a backoffer share its budget. */
  readonly backoffer?: (() => Backoffer) | undefined;
  /** Fields of the context, the same for every attempt. */
  readonly context?: ContextFields | undefined;
  /** Wraps each attempt, inside the requester's own interceptors. */
  readonly interceptors?: RpcInterceptor | undefined;
}
