import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import {
  ClosedError,
  ClusterMismatchError,
  DeadlineExceededError,
  InvalidArgumentError,
  PdError,
  withCallerStack,
} from '@tikv-client/errors';
import { pdpb } from '@tikv-client/kvproto';
import type { DeepPartial, Method } from '@tikv-client/kvproto';
import { addAbortListener, removeAbortListener, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock, Random } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Metadata, RpcOptions, Status } from '@tikv-client/transport';
import type { MemberDirectory } from '../member/member-directory.js';
import type { PdClientSettings } from '../options.js';
import type { PdCallOptions } from '../pd-client.js';
import { Breaker } from '../region-breaker.js';
import type { Admission } from '../region-breaker.js';
import { checkOptions } from './check-arguments.js';
import { attemptTimeout } from './attempt-timeout.js';
import { classifyHeader, classifyStatus } from '../member/verdict.js';
import type { Verdict } from '../member/verdict.js';

export interface CallerDeps {
  readonly directory: MemberDirectory;
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: PdClientSettings;
}

/** Limits of a call in flight. `signal` is aborted by the caller's signal or by `PdCaller.close`. */
export interface RunningLimits extends CallLimits {
  readonly signal: AbortSignal;
}

/** Maximum backoff, so that calls resume soon after PD recovers. */
const maxPauseMs = 500;

/** A PD response, which always has a header field. */
export interface WithHeader {
  readonly header: pdpb.ResponseHeader | undefined;
}

/** A request without its header, which `PdCaller` adds. */
export type PdFields<Req> = Omit<DeepPartial<Req>, 'header'>;

/** How a call may be served. */
export interface CallRules {
  /** Whether a follower may serve the call. @default false */
  readonly followers?: boolean | undefined;
  /** Whether it is a region lookup, which the circuit breaker covers because lookups come in bursts. @default false */
  readonly regions?: boolean | undefined;
}

type Outcome<Res> = { readonly response: Res } | { readonly verdict: Verdict; readonly status: Status | undefined };

/** Makes unary calls to the current leader, retrying until one succeeds or the deadline passes. */
export class PdCaller {
  readonly #deps: CallerDeps;
  readonly #running = new Set<AbortController>();
  readonly #breaker: Breaker | undefined;
  #closed = false;

  constructor(deps: CallerDeps) {
    this.#deps = deps;
    const { regionBreaker } = deps.settings;
    if (regionBreaker !== undefined) this.#breaker = new Breaker(regionBreaker, deps.clock.monotonic());
  }

  get inFlight(): number {
    return this.#running.size;
  }

  header(): pdpb.RequestHeader {
    return pdpb.RequestHeader.fromPartial({
      clusterId: this.#deps.directory.clusterId,
      callerComponent: this.#deps.settings.callerComponent,
    });
  }

  /** The absolute deadline of a call that was made with `options`. Throws `InvalidArgumentError`. */
  deadline(options: PdCallOptions | undefined): number {
    const { deadline, timeoutMs } = options ?? {};
    if (timeoutMs !== undefined && !(typeof timeoutMs === 'number' && timeoutMs > 0)) {
      throw InvalidArgumentError.of('timeoutMs', 'a number above 0', timeoutMs);
    }
    const now = this.#deps.clock.monotonic();
    if (timeoutMs !== undefined) return Math.min(now + timeoutMs, deadline ?? Infinity);
    return deadline ?? now + this.#deps.settings.timeoutMs;
  }

  /**
   * Runs `work` under the limits of one public call. If the caller aborts or `close` is called, `limits.signal` is
   * aborted with the error that the caller should receive.
   */
  async within<T>(options: PdCallOptions | undefined, work: (limits: RunningLimits) => Promise<T>): Promise<T> {
    checkOptions(options);
    const signal = options?.signal;
    signal?.throwIfAborted();
    if (this.#closed) throw new ClosedError('client');
    const deadline = this.deadline(options);
    const controller = new AbortController();
    const abort = (): void => controller.abort(signal?.reason);
    addAbortListener(signal, abort);
    this.#running.add(controller);
    try {
      return await withCallerStack(work({ deadline, signal: controller.signal }), options);
    } finally {
      this.#running.delete(controller);
      removeAbortListener(signal, abort);
    }
  }

  /** Makes a call whose limits come from `options`. */
  call<Req, Res extends WithHeader>(
    method: Method<Req, Res>,
    fields: PdFields<Req>,
    options: PdCallOptions | undefined,
    rules?: CallRules,
  ): Promise<Res> {
    return this.within(options, (limits) => this.callWithin(method, fields, limits, rules));
  }

  /**
   * Makes a call under existing limits. Throws `PdError`, `ClusterMismatchError`, `DeadlineExceededError` or the
   * signal's reason.
   */
  async callWithin<Req, Res extends WithHeader>(
    method: Method<Req, Res>,
    fields: PdFields<Req>,
    limits: RunningLimits,
    rules?: CallRules,
  ): Promise<Res> {
    const { directory, clock, random, settings } = this.#deps;
    const request = method.request.encode(
      method.request.fromPartial({ ...fields, header: this.header() } as DeepPartial<Req>),
    );
    const follower = rules?.followers === true && settings.followerReads ? directory.nextFollower() : undefined;
    if (follower !== undefined) {
      const metadata: Metadata = [['pd-allow-follower-handle', '']];
      const outcome = await this.#attempt(method, request, follower, limits, rules, metadata);
      if ('response' in outcome) return outcome.response;
      // After any failure on a follower, fall back to the leader.
      directory.rest(follower);
    }
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, ...limits });
    // Retry without a backoff after finding a new leader, but not twice in a row.
    let pauseDue = false;
    for (;;) {
      const leader = directory.leader;
      let reason: Error;
      if (leader === undefined) {
        reason = directory.lastFailure;
      } else {
        const detour = settings.forwarding ? directory.detour() : undefined;
        const outcome = await this.#attempt(method, request, detour?.via ?? leader, limits, rules, detour?.metadata);
        if ('response' in outcome) return outcome.response;
        reason = outcome.verdict.reason;
        if (outcome.verdict.kind === 'refuse') throw reason;
      }
      const late = () => this.#deadlineError(nameOf(method), reason, backoffer);
      if (clock.monotonic() >= limits.deadline) throw late();
      await waitWithin(directory.refresh(), clock, limits, late);
      if (directory.lastFailure instanceof ClusterMismatchError && directory.leader === undefined)
        throw directory.lastFailure;
      const found = directory.leader !== undefined && directory.leader !== leader;
      if (!found || pauseDue) await backoffer.backoffWithMax(backoffKinds.pdRpc, maxPauseMs, reason);
      pauseDue = found && !pauseDue;
    }
  }

  /** Refreshes the member list, retrying until any member responds. */
  async refreshMembers(limits: RunningLimits): Promise<void> {
    const { directory, clock, random } = this.#deps;
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, ...limits });
    for (;;) {
      await waitWithin(directory.refresh(), clock, limits, () =>
        this.#deadlineError('GetMembers', directory.lastFailure, backoffer),
      );
      if (directory.health === 'ready' || directory.health === 'leaderless') return;
      await backoffer.backoff(backoffKinds.pdRpc, directory.lastFailure);
    }
  }

  close(): void {
    this.#closed = true;
    for (const controller of this.#running) controller.abort(new ClosedError('client'));
  }

  async #attempt<Req, Res extends WithHeader>(
    method: Method<Req, Res>,
    request: Uint8Array,
    endpoint: string,
    limits: RunningLimits,
    rules: CallRules | undefined,
    metadata?: Metadata,
  ): Promise<Outcome<Res>> {
    const { directory, clock, settings } = this.#deps;
    limits.signal.throwIfAborted();
    const admission = rules?.regions === true ? await this.#admission(nameOf(method), limits) : undefined;
    const now = clock.monotonic();
    const deadline = Math.min(limits.deadline, now + attemptTimeout(limits.deadline - now, settings.attemptTimeoutMs));
    let channel: Channel | undefined;
    const outcome = await new Promise<Outcome<Res>>((resolve) => {
      const options = { deadline, signal: limits.signal, metadata };
      const done = (status: Status | undefined, bytes: Uint8Array | undefined): void =>
        resolve(outcomeOf(method, status, bytes, endpoint, directory.clusterId));
      channel = directory.channel(endpoint);
      if (method.kind === 'bidi') requestOnce(channel, method.path, request, options, done);
      else channel.unary(method.path, request, options, done);
    }).catch((error: unknown) => {
      // Opening a channel to a new member can fail, for example if certificates cannot be read.
      admission?.ended('unknown');
      throw error;
    });
    if (limits.signal.aborted) admission?.ended('unknown');
    limits.signal.throwIfAborted();
    const status = 'response' in outcome ? undefined : outcome.status;
    // A timeout caused by the caller's deadline does not show that the member is down.
    const hitOwnDeadline = status?.code === StatusCode.DEADLINE_EXCEEDED && deadline === limits.deadline;
    if ('response' in outcome || status === undefined || !isUnreachable(status)) directory.noteSuccess(endpoint);
    else if (!hitOwnDeadline) directory.noteFailure(endpoint, outcome.verdict.reason, channel);
    const hasFailed = status !== undefined && (isUnreachable(status) || status.code === StatusCode.RESOURCE_EXHAUSTED);
    admission?.ended(hitOwnDeadline ? 'unknown' : hasFailed ? 'failed' : 'answered');
    return outcome;
  }

  /** Waits while the circuit breaker pauses region lookups. */
  async #admission(what: string, limits: RunningLimits): Promise<Admission | undefined> {
    const breaker = this.#breaker;
    if (breaker === undefined) return undefined;
    const { clock } = this.#deps;
    for (;;) {
      const now = clock.monotonic();
      const admission = breaker.admit(now);
      if (admission !== undefined) return admission;
      const restMs = limits.deadline - now;
      if (restMs <= 0) throw this.#deadlineError(what, heldBack());
      const pauseMs = Math.min(maxPauseMs, (breaker.heldBackUntil ?? Infinity) - now, restMs);
      await clock.sleep(Math.max(pauseMs, 1), limits.signal);
    }
  }

  #deadlineError(what: string, reason: Error, backoffer?: Backoffer): DeadlineExceededError {
    const last = { kind: undefined, reason, time: this.#deps.clock.now() };
    return new DeadlineExceededError({ what: `PD ${what}`, attempts: [...(backoffer?.latestAttempts() ?? []), last] });
  }
}

function heldBack(): PdError {
  const message = 'region lookups are paused because too many of them failed (regionBreaker)';
  return new PdError({ kind: 'unreachable', message }, { trace: false });
}

/** Sends one request on a new stream, and reports its first response. */
function requestOnce(
  channel: Channel,
  path: string,
  request: Uint8Array,
  options: RpcOptions,
  done: (status: Status | undefined, message: Uint8Array | undefined) => void,
): void {
  let hasResponse = false;
  const stream = channel.stream(path, options, {
    onMessage(message) {
      hasResponse = true;
      done(undefined, message);
    },
    onEnd(status) {
      if (hasResponse) return;
      const isOk = status.code === StatusCode.OK;
      done(isOk ? { code: StatusCode.UNAVAILABLE, message: 'the stream ended without a response' } : status, undefined);
    },
  });
  stream.send(request);
  stream.end();
}

/** The name of an RPC, such as `GetRegion` for the path `/pdpb.PD/GetRegion`. */
function nameOf({ path }: { readonly path: string }): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function isUnreachable({ code }: Status): boolean {
  return code === StatusCode.UNAVAILABLE || code === StatusCode.DEADLINE_EXCEEDED;
}

function outcomeOf<Req, Res extends WithHeader>(
  method: Method<Req, Res>,
  status: Status | undefined,
  bytes: Uint8Array | undefined,
  endpoint: string,
  clusterId: bigint,
): Outcome<Res> {
  if (status !== undefined) return { verdict: classifyStatus(status, endpoint, clusterId), status };
  let response: Res;
  try {
    response = method.response.decode(bytes ?? new Uint8Array(0));
  } catch (cause) {
    const message = `malformed response to ${nameOf(method)}`;
    return {
      verdict: { kind: 'refuse', reason: new PdError({ kind: 'malformedResponse', message, endpoint }, { cause }) },
      status,
    };
  }
  const responseClusterId = response.header?.clusterId ?? 0n;
  if (responseClusterId !== 0n && responseClusterId !== clusterId) {
    return {
      verdict: {
        kind: 'refuse',
        reason: new ClusterMismatchError({ expected: clusterId, actual: responseClusterId, endpoint }),
      },
      status,
    };
  }
  const verdict = classifyHeader(response.header, endpoint);
  return verdict === undefined ? { response } : { verdict, status };
}
