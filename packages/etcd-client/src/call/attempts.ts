// The attempts of one unary call. `docs/internals/request-path.md#the-etcd-client` shows the parts around them.
//
// Invariants:
// 1. A call has at most one attempt in flight per endpoint. An attempt is a request and its copies.
// 2. Only a movable call, which is idempotent and names no endpoint, ever has two requests in flight.
// 3. A request that was sent is never cancelled for being slow, and the first response counts.
// 4. An abort never hides the outcome of a write that is not idempotent.
// 5. `end` cancels every request that is still in flight.
//
// | Event                 | Condition                                     | Decision                                    |
// | --------------------- | --------------------------------------------- | ------------------------------------------- |
// | `send`                | The endpoint has an attempt in flight         | Skip the endpoint                           |
// |                       | `maxRequests` are in flight                   | Send only to a healthier member             |
// | No connection in time | There are other endpoints                     | Cancel the request, which is still unsent   |
// | First stall           | There are other endpoints, and it is movable  | Hedge: send to the next endpoint as well    |
// |                       | There are other endpoints, and the silence    | Avoid the endpoint in later calls           |
// |                       | has lasted `attemptTimeoutMs`                 |                                             |
// | Any stall             | It is movable, no response has begun, and the | Send copies on the same connection, as many |
// |                       | endpoint leads to several members             | as `decideStall` allows                     |
// | A copy ends           | With a response or a final rejection          | End its attempt. Ignore other failures.     |
// | A hedged attempt ends | With a response or a final rejection other    | End the call with `lateOutcome`. Ignore     |
// |                       | than `unimplemented`                          | other failures.                             |
// | An attempt is hedged  | Before `attemptTimeoutMs`                     | Avoid the endpoint only if a later attempt  |
// | or times out          |                                               | succeeds on another one                     |
// | An attempt fails      | The member is unavailable or has no leader    | Avoid the endpoint in later calls           |
// | `abort`               | A write that is not idempotent was sent       | Report its response, or an unknown outcome  |
// |                       | Otherwise                                     | Reject with the abort's reason              |
import { ClosedError, UndeterminedError } from '@tikv-client/errors';
import type { Method } from '@tikv-client/etcd-proto';
import { addAbortListener, removeAbortListener, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type { Metadata, Status, UnaryDone } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { EtcdError } from './etcd-error.js';
import { probeOf } from './failover-channel.js';
import type { FailoverRpcOptions } from './failover-channel.js';
import type { EtcdClientSettings } from './options.js';
import { decideStall, maxRequests } from './stall.js';
import type { Stall, StallRemedy } from './stall.js';
import { firstResponse } from './streams.js';
import { judgeStatus } from './verdict.js';
import type { Verdict } from './verdict.js';

/** A member that passes its health checks by then is used without waiting for those of hung members. */
const firstComparisonMs = 500;

/** How a call may be sent and retried. */
export interface CallManner {
  /** The name of the call in errors, such as `put`. */
  readonly operation: string;
  /** Whether the call is idempotent, so that it can be sent again when no response arrives. */
  readonly repeatable: boolean;
  /** Whether a member without a leader may respond. @default false */
  readonly leaderless?: boolean | undefined;
  /** The method is a bidirectional stream, on which one request gets one response. @default false */
  readonly isStream?: boolean | undefined;
  /** The only member to call. */
  readonly endpoint?: string | undefined;
  /** Called with the monotonic time at which the successful attempt started. */
  readonly onAnswered?: ((startedAt: number) => void) | undefined;
}

export interface Success<Res> {
  readonly response: Res;
  readonly startedAt: number;
}

/** The result of one attempt. */
export type Outcome<Res> = Success<Res> | { readonly verdict: Verdict };

export interface AttemptDeps {
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly settings: EtcdClientSettings;
  readonly caller: {
    metadata(leaderless?: boolean): Metadata;
    judge(status: Status, endpoint: string): Verdict;
    noteFailure(endpoint: string, verdict: Verdict): void;
  };
}

interface Call<Req, Res> {
  readonly method: Method<Req, Res>;
  readonly request: Uint8Array;
  readonly limits: CallLimits;
  readonly manner: CallManner;
}

interface Attempt {
  readonly endpoint: string;
  readonly startedAt: number;
  /** The functions that cancel the request and its copies. */
  readonly cancels: (() => void)[];
  hasStalled: boolean;
  /** Whether it was cancelled because the member took too long to connect. */
  isTooSlow: boolean;
}

/**
 * The attempts of one call, under the rules at the top of this file.
 *
 * Attempts are cancelled directly. An `AbortController` costs as much as the rest of a call, so one is created only
 * when a backoff or a token renewal needs a signal.
 */
export class Attempts<Req, Res> {
  readonly deadline: number;
  /** The response or final rejection of an attempt that `send` has stopped waiting for. It aborts the other work. */
  lateOutcome: Outcome<Res> | undefined;
  readonly #deps: AttemptDeps;
  readonly #call: Call<Req, Res>;
  #inFlight: readonly Attempt[] = [];
  /** Attempts that were silent for less than `attemptTimeoutMs`. Their members are avoided only if a later one succeeds. */
  readonly #cutShort: Attempt[] = [];
  #onAllEnded: (() => void) | undefined;
  #aborted: { readonly reason: unknown } | undefined;
  #controller: AbortController | undefined;

  constructor(deps: AttemptDeps, call: Call<Req, Res>) {
    this.#deps = deps;
    this.#call = call;
    this.deadline = call.limits.deadline;
    addAbortListener(call.limits.signal, this);
  }

  get hasOthers(): boolean {
    return this.#call.manner.endpoint === undefined && this.#deps.endpoints.addresses.length > 1;
  }

  /** Returns the call's limits, with a signal that `abort` triggers too. */
  limits(): CallLimits {
    this.#controller ??= new AbortController();
    if (this.#aborted !== undefined) this.#controller.abort(this.#aborted.reason);
    return { deadline: this.deadline, signal: this.#controller.signal };
  }

  /**
   * Resolves with the member's outcome, or with a verdict that it is slow while its attempt keeps running. If there are
   * other endpoints, it waits only `connectMs` for a connection.
   */
  send(endpoint: string, connectMs: number, limit = maxRequests): Promise<Outcome<Res>> {
    return new Promise((resolve, reject) => {
      if (this.#aborted !== undefined) throw this.#aborted.reason;
      if (this.#inFlight.some((attempt) => attempt.endpoint === endpoint)) resolve(slow(endpoint, 'no response yet'));
      else if (this.#requests >= limit) resolve(this.#sendIfHealthier(endpoint, connectMs));
      else this.#start(endpoint, connectMs, resolve, reject);
    });
  }

  async allEnded(): Promise<void> {
    if (this.#inFlight.length > 0) await new Promise<void>((resolve) => (this.#onAllEnded = resolve));
  }

  /** Cancels the attempts in flight, and makes the call reject with `reason`, or as undetermined if it has sent a write. */
  abort(reason: unknown): void {
    if (this.#aborted !== undefined) return;
    this.#aborted = { reason };
    for (const { cancels } of this.#inFlight) cancels[0]?.();
    this.#controller?.abort(reason);
  }

  /** Releases the caller's signal, and stops whatever a hedged call has left running. */
  end(): void {
    removeAbortListener(this.#call.limits.signal, this);
    if (this.#inFlight.length > 0) this.abort(new Error('the call has finished'));
  }

  /** Called when the caller's signal aborts. */
  handleEvent(): void {
    this.abort(this.#call.limits.signal?.reason);
  }

  get #requests(): number {
    return this.#inFlight.reduce((sum, { cancels }) => sum + cancels.length, 0);
  }

  /** Exceeds `maxRequests` if health checks show that the members are not equally slow. */
  async #sendIfHealthier(endpoint: string, connectMs: number): Promise<Outcome<Res>> {
    const { endpoints, clock } = this.#deps;
    const stalled = this.#inFlight.map((attempt) => attempt.endpoint);
    const untilAborted = { deadline: Infinity, signal: this.limits().signal };
    const totalMs = (this.deadline - clock.monotonic()) / 4;
    for (const waitMs of totalMs > firstComparisonMs ? [firstComparisonMs, totalMs - firstComparisonMs] : [totalMs]) {
      const checks = Promise.all([endpoint, ...stalled].map((one) => probeOf(endpoints, one).promptChecks(waitMs)));
      const [own = 0, ...others] = await waitWithin(checks, clock, untilAborted, () => new Error('no response'));
      if (own > Math.min(...others)) return this.send(endpoint, connectMs, Infinity);
    }
    return slow(stalled[0] as string, 'no response yet');
  }

  #start(
    endpoint: string,
    connectMs: number,
    resolve: (outcome: Outcome<Res>) => void,
    reject: (reason: unknown) => void,
  ): void {
    const { endpoints, clock } = this.#deps;
    const channel = endpoints.channel(endpoint);
    const attempt: Attempt = {
      endpoint,
      startedAt: clock.monotonic(),
      cancels: [],
      hasStalled: false,
      isTooSlow: false,
    };
    this.#inFlight = [...this.#inFlight, attempt];
    let report = resolve;
    // A request that waits for a connection has not been sent, so it can still go to another member.
    const connecting =
      channel.state !== 'ready' && this.hasOthers
        ? clock.setTimer(connectMs, () => {
            attempt.isTooSlow = channel.state !== 'ready';
            if (attempt.isTooSlow) attempt.cancels[0]?.();
          })
        : undefined;
    const done: UnaryDone = (failure, bytes) => {
      if (!this.#inFlight.includes(attempt)) return;
      this.#inFlight = this.#inFlight.filter((other) => other !== attempt);
      connecting?.cancel();
      if (attempt.cancels.length > 1) for (const cancel of attempt.cancels) cancel();
      if (this.#inFlight.length === 0) this.#onAllEnded?.();
      // An abort must not hide the outcome of a write.
      if (this.#aborted !== undefined && (bytes === undefined || this.#call.manner.repeatable))
        reject(abortError(this.#aborted.reason, this.#call.manner, failure?.unsent !== true));
      else report(bytes === undefined ? this.#failed(attempt, failure) : this.#succeeded(attempt, bytes));
    };
    this.#request(attempt, done, (stall) => {
      const { avoid, tryNext, copiesIfFailing } = this.#decide(attempt, stall);
      attempt.hasStalled = true;
      if (avoid) endpoints.noteUnable(endpoint);
      if (copiesIfFailing > 0) this.#sendCopies(attempt, stall, done).catch(reject);
      if (!tryNext) return;
      if (!avoid) this.#cutShort.push(attempt);
      report = (outcome) => this.#reportLate(outcome);
      resolve(slow(endpoint, `no response within ${stall.waitedMs} ms`));
    });
  }

  #request({ endpoint, cancels }: Attempt, done: UnaryDone, onStall?: FailoverRpcOptions['onStall']): void {
    const { method, request, manner } = this.#call;
    const channel = this.#deps.endpoints.channel(endpoint);
    const options: FailoverRpcOptions = {
      deadline: this.deadline,
      metadata: this.#deps.caller.metadata(manner.leaderless),
      checkConnection: !manner.repeatable,
      movable: isMovable(manner),
      onStall,
    };
    if (manner.isStream === true) cancels.push(firstResponse(channel, method.path, request, options, done));
    else cancels.push(channel.unary(method.path, request, options, done));
  }

  #decide({ hasStalled, cancels }: Attempt, stall: Stall): StallRemedy {
    const { attemptTimeoutMs } = this.#deps.settings;
    const movable = isMovable(this.#call.manner);
    const canLeave = !hasStalled && this.hasOthers;
    const counts = { requests: this.#requests, requestsHere: cancels.length };
    return decideStall({ ...stall, ...counts, attemptTimeoutMs, movable, canLeave });
  }

  /** The attempt ends with its first request, or earlier with a member's response to a copy. */
  async #sendCopies(attempt: Attempt, stall: Stall, done: UnaryDone): Promise<void> {
    const probe = probeOf(this.#deps.endpoints, attempt.endpoint);
    if (!(await probe.reachesSeveralMembers())) return;
    // The call can go to other endpoints during each probe, which leaves room for fewer copies.
    const allowed = (): StallRemedy => this.#decide(attempt, stall);
    const { copies, copiesIfFailing } = allowed();
    const isFailing = copiesIfFailing > copies && (await probe.hasFailingMember(stall.waitedMs / 4));
    if (this.#aborted !== undefined || !this.#inFlight.includes(attempt)) return;
    const onCopy: UnaryDone = (failure, bytes) => {
      if (failure === undefined || judgeStatus(failure, attempt.endpoint, false).kind === 'refuse')
        done(failure, bytes);
    };
    const count = isFailing ? allowed().copiesIfFailing : allowed().copies;
    for (let copy = 0; copy < count; copy += 1) this.#request(attempt, onCopy);
  }

  #reportLate(outcome: Outcome<Res>): void {
    if ('verdict' in outcome && (outcome.verdict.kind !== 'refuse' || outcome.verdict.reason.kind === 'unimplemented'))
      return;
    this.lateOutcome = outcome;
    this.abort(new Error('the call has finished'));
  }

  #failed(attempt: Attempt, failure: Status | undefined): Outcome<Res> {
    const { endpoint, startedAt, isTooSlow } = attempt;
    const { caller, clock, settings } = this.#deps;
    const waitedMs = Math.round(clock.monotonic() - startedAt);
    const status: Status =
      isTooSlow && failure?.unsent === true
        ? { code: StatusCode.UNAVAILABLE, message: `no connection within ${waitedMs} ms`, unsent: true }
        : (failure ?? { code: StatusCode.INTERNAL, message: 'the call returned neither a response nor a status' });
    const verdict = caller.judge(status, endpoint);
    const timedOut = status.code === StatusCode.DEADLINE_EXCEEDED || status.code === StatusCode.CANCELLED;
    const { kind } = verdict.reason;
    if ((isTooSlow || timedOut) && waitedMs < settings.attemptTimeoutMs) this.#cutShort.push(attempt);
    else if (kind === 'unavailable' || kind === 'noLeader') caller.noteFailure(endpoint, verdict);
    return { verdict };
  }

  #succeeded({ endpoint, startedAt }: Attempt, bytes: Uint8Array): Outcome<Res> {
    const { method, manner } = this.#call;
    this.#deps.endpoints.noteSuccess(endpoint);
    for (const other of this.#cutShort)
      if (other.endpoint !== endpoint && other.startedAt <= startedAt) this.#deps.endpoints.noteUnable(other.endpoint);
    try {
      return { response: method.response.decode(bytes), startedAt };
    } catch (cause) {
      const message = `malformed response to ${manner.operation}`;
      const reason = new EtcdError({ kind: 'malformedAnswer', message, endpoint }, { cause });
      return { verdict: { kind: 'fault', reason } };
    }
  }
}

/** A call that names its endpoint, such as a defragmentation, is meant for the member that has received it. */
function isMovable({ repeatable, endpoint }: CallManner): boolean {
  return repeatable && endpoint === undefined;
}

function slow(endpoint: string, message: string): Outcome<never> {
  const reason = new EtcdError({ kind: 'unavailable', message, endpoint }, { trace: false });
  return { verdict: { kind: 'unknown', reason } };
}

function abortError(reason: unknown, { operation, repeatable }: CallManner, wasSent: boolean): unknown {
  if (!wasSent || repeatable) return reason;
  // Programs expect a `ClosedError` at shutdown.
  if (reason instanceof ClosedError) return new ClosedError(reason.what, { outcomeUnknown: true });
  return new UndeterminedError(operation, { cause: reason });
}
