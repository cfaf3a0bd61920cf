import type { Backoffer } from '@tikv-client/backoff';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Region } from '@tikv-client/region-cache';
import type { CallLimits } from '@tikv-client/runtime';
import type { RouteOptions } from './decide/select-options.js';
import type { RpcInterceptor } from './interceptors/intercepted.js';

/** What a caller may put into the `kvrpcpb.Context` of its requests. */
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
 * What a store writes into its own trace of a request with a `traceId`; put them together with `|` as `traceControlFlags`. `immediateLog`:
 * at once, and not only where the request was slow.
 */
export const traceFlags = Object.freeze({ immediateLog: 1n, requests: 2n, writeDetails: 4n, readDetails: 8n });

/**
 * Decides whether an attempt may be sent. Undefined: it may. A promise holds the attempt back until it resolves, and the gate is then
 * asked again; a rejection fails the call. `request.context` is that of the attempt, and keys have no keyspace prefix yet.
 */
export type RequestGate = (
  command: { readonly name: string },
  request: object,
  limits: CallLimits,
) => Promise<void> | undefined;

/** Settings of one request. Exactly one of `key` and `region` is set. */
export interface SendOptions extends RouteOptions {
  /** The request goes to the region of this key, wherever that moves. */
  readonly key?: Uint8Array | undefined;
  /** The request goes to the region of the key just before `key` (reverse scans); `key` must not be empty. */
  readonly before?: boolean | undefined;
  /** The caller walks on through the regions that follow: on a miss many are looked up at once. Not with `before`. */
  readonly ahead?: boolean | undefined;
  /** The request goes to this region in this state; when it is gone the call resolves to `regroup`. */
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
   * The request decides what its caller has to know the truth of, as the commit of a primary does. It is repeated like any other, but
   * a call that fails while an attempt may have been carried out unheard ends in `UndeterminedError`. @default false
   */
  readonly decisive?: boolean | undefined;
  /**
   * Called for each attempt that may have been carried out and whose answer has not been heard. Unlike `decisive` it tells of those too
   * that a later answer has followed: what was sent may still arrive after it.
   */
  readonly onUnheard?: (() => void) | undefined;
  /**
   * For reads of values: how many the answer may have. With `key`, a request that is made by a function is told how many to ask for
   * at once, by what the region's values have been like; with `region` they are all asked for.
   */
  readonly items?: number | undefined;
  /** Consulted before every attempt. `RegionRequester.gated` sets it. */
  readonly gate?: RequestGate | undefined;
  /** Called when an attempt has waited for admission, before its request is built again. */
  readonly onAdmissionWait?: (() => void) | undefined;
  /** Name of the operation in errors. @default the command's name */
  readonly operation?: string | undefined;
  /**
   * How long an attempt of this call waits while nothing moves. A read with less than 30 s goes on to the next replica then, at once;
   * when none has answered in time it goes on with the requester's. @default the requester's, and 500 ms for the first attempt
   * of a stale or follower read that another replica can serve
   */
  readonly attemptTimeoutMs?: number | undefined;
  /** Called for the backoffer at the first obstacle; calls that share one share its budget. */
  readonly backoffer?: (() => Backoffer) | undefined;
  /** Fields of the context, the same for every attempt. */
  readonly context?: ContextFields | undefined;
  /** Inside the requester's own. */
  readonly interceptors?: RpcInterceptor | undefined;
}
