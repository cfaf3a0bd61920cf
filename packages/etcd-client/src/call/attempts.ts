import { ClosedError, UndeterminedError } from '@tikv-client/errors';
import type { Method } from '@tikv-client/etcd-proto';
import { addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import type { CallLimits, Clock, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type { Channel, Metadata, Status, UnaryDone } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { EtcdError } from './etcd-error.js';
import type { FailoverRpcOptions } from './failover-channel.js';
import type { EtcdClientSettings } from './options.js';
import { firstResponse } from './streams.js';
import type { Verdict } from './verdict.js';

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

/** How long to wait for one member before trying the next. */
export interface AttemptTimeouts {
  /** The wait for a connection, during which nothing is sent. */
  readonly connectMs: number;
  /** The wait for the start of the response, and then for each pause in it. */
  readonly responseMs: number;
}

export interface Success<Res> {
  readonly response: Res;
  readonly startedAt: number;
}

/**
 * The result of one attempt. `cutShort` means that the member was given less time than `attemptTimeoutMs`, so its
 * silence does not show that it has failed.
 */
export type Outcome<Res> = Success<Res> | { readonly verdict: Verdict; readonly cutShort?: boolean };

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

/**
 * The attempts of one call, at most one per member at a time. An attempt that was sent is never cancelled for being
 * slow: a repeatable call goes to the next member as well, and the first response counts.
 *
 * Attempts are cancelled directly. An `AbortController` costs as much as the rest of a call, so one is created only
 * when a backoff or a token renewal needs a signal.
 */
export class Attempts<Req, Res> {
  readonly deadline: number;
  readonly hasOthers: boolean;
  readonly #deps: AttemptDeps;
  readonly #call: Call<Req, Res>;
  /** The functions that cancel the attempts in flight. */
  readonly #inFlight = new Set<() => void>();
  /** The attempts that `send` has stopped waiting for, by endpoint. */
  #overdue: Map<string, Promise<void>> | undefined;
  #aborted: { readonly reason: unknown } | undefined;
  #controller: AbortController | undefined;
  /** Receives the response or final rejection of an attempt that `send` has stopped waiting for. */
  onLateOutcome: ((outcome: Outcome<Res>) => void) | undefined;

  constructor(deps: AttemptDeps, call: Call<Req, Res>) {
    this.#deps = deps;
    this.#call = call;
    this.deadline = call.limits.deadline;
    this.hasOthers = call.manner.endpoint === undefined && deps.endpoints.addresses.length > 1;
    const { signal } = call.limits;
    if (signal?.aborted === true) this.abort(signal.reason);
    else addAbortListener(signal, this.#onSignal);
  }

  /** Returns the call's limits, with a signal that `abort` and `end` trigger too. */
  limits(): CallLimits {
    this.#controller ??= new AbortController();
    if (this.#aborted !== undefined) this.#controller.abort(this.#aborted.reason);
    return { deadline: this.deadline, signal: this.#controller.signal };
  }

  /** Resolves with the member's outcome, or with a verdict that it is slow while its attempt keeps running. */
  async send(endpoint: string, timeouts: AttemptTimeouts): Promise<Outcome<Res>> {
    this.#throwIfAborted();
    if (this.#overdue?.has(endpoint) === true) return this.#slow(endpoint, 'no response yet', true);
    const outcome = await (this.hasOthers
      ? this.#watchedAttempt(endpoint, timeouts)
      : this.#attempt(endpoint, timeouts.connectMs, undefined));
    // An abort must not hide the outcome of a write.
    if (this.#call.manner.repeatable) this.#throwIfAborted();
    return outcome;
  }

  async allEnded(): Promise<void> {
    if (this.#overdue !== undefined) await Promise.all(this.#overdue.values());
  }

  /** Cancels the attempts in flight, and makes the call reject with `reason`, or as undetermined if it has sent a write. */
  abort(reason: unknown): void {
    if (this.#aborted !== undefined) return;
    this.#aborted = { reason };
    for (const cancel of this.#inFlight) cancel();
    this.#controller?.abort(reason);
  }

  /** Releases the caller's signal and the response, and stops whatever a hedged call has left running. */
  end(): void {
    removeAbortListener(this.#call.limits.signal, this.#onSignal);
    this.onLateOutcome = undefined;
    if (this.#overdue !== undefined) this.abort(new Error('the call has finished'));
  }

  readonly #onSignal = (): void => this.abort(this.#call.limits.signal?.reason);

  #throwIfAborted(wasSent = false): void {
    if (this.#aborted === undefined) return;
    const { reason } = this.#aborted;
    const { operation, repeatable } = this.#call.manner;
    if (!wasSent || repeatable) throw reason;
    // Programs expect a `ClosedError` at shutdown.
    if (reason instanceof ClosedError) throw new ClosedError(reason.what, { outcomeUnknown: true });
    throw new UndeterminedError(operation, { cause: reason });
  }

  /** Runs an attempt with a timer that notices a silent member. */
  #watchedAttempt(endpoint: string, timeouts: AttemptTimeouts): Promise<Outcome<Res>> {
    const { endpoints, clock, settings } = this.#deps;
    const { repeatable } = this.#call.manner;
    const waitMs = repeatable ? timeouts.responseMs : settings.attemptTimeoutMs;
    return new Promise((resolve, reject) => {
      const onSilence = (): void => {
        const cutShort = waitMs < settings.attemptTimeoutMs;
        // Make later calls prefer other members. A call that is not repeatable keeps waiting for this member.
        if (!cutShort) endpoints.noteUnable(endpoint);
        if (!repeatable) return;
        this.#keepRunning(endpoint, attempt);
        resolve(this.#slow(endpoint, `no response within ${Math.round(waitMs)} ms`, cutShort));
      };
      let silence: Pick<Timer, 'cancel'> | undefined = Number.isFinite(waitMs)
        ? clock.setTimer(waitMs, onSilence)
        : undefined;
      // While the response keeps arriving, a request to another member would only compete with it for bandwidth.
      const onHeaders = (channel: Channel): void => {
        if (silence === undefined || this.#overdue?.has(endpoint) === true) return;
        silence.cancel();
        silence = whenStalled(clock, channel, waitMs, onSilence);
      };
      const attempt = this.#attempt(endpoint, timeouts.connectMs, onHeaders);
      attempt.finally(() => silence?.cancel()).then(resolve, reject);
    });
  }

  #keepRunning(endpoint: string, attempt: Promise<Outcome<Res>>): void {
    const overdue = (this.#overdue ??= new Map());
    const onOutcome = (outcome: Outcome<Res>): void => {
      const isFinal =
        'response' in outcome || (outcome.verdict.kind === 'refuse' && outcome.verdict.reason.kind !== 'unimplemented');
      if (isFinal) this.onLateOutcome?.(outcome);
    };
    // `attempt` rejects only when the call has been aborted, and the caller learns of the abort separately.
    const ended = attempt.then(onOutcome, () => {}).finally(() => overdue.delete(endpoint));
    overdue.set(endpoint, ended);
  }

  #slow(endpoint: string, message: string, cutShort: boolean): Outcome<Res> {
    const reason = new EtcdError({ kind: 'unavailable', message, endpoint }, { trace: false });
    return { verdict: { kind: 'unknown', reason }, cutShort };
  }

  async #attempt(
    endpoint: string,
    connectMs: number,
    onHeaders: ((channel: Channel) => void) | undefined,
  ): Promise<Outcome<Res>> {
    const { caller, endpoints, clock, settings } = this.#deps;
    const { method, request, manner } = this.#call;
    const startedAt = clock.monotonic();
    const channel = endpoints.channel(endpoint);
    const onMetadata = onHeaders === undefined ? undefined : (): void => onHeaders(channel);
    const options: FailoverRpcOptions = {
      deadline: this.deadline,
      metadata: caller.metadata(manner.leaderless),
      onMetadata,
      checkConnection: !manner.repeatable,
      // A call that names its endpoint, such as a defragmentation, is meant for the member that has received it.
      movable: manner.repeatable && manner.endpoint === undefined,
    };
    let isTooSlow = false;
    const [failure, bytes] = await new Promise<[Status | undefined, Uint8Array | undefined]>((resolve) => {
      // A test double of a channel may call `done` before it has returned the real function.
      let cancel = (): void => {};
      // A request that waits for a connection has not been sent, so it can still go to another member.
      const connecting =
        this.hasOthers && channel.state !== 'ready'
          ? clock.setTimer(connectMs, () => {
              if (channel.state === 'ready') return;
              isTooSlow = true;
              cancel();
            })
          : undefined;
      const done: UnaryDone = (...outcome) => {
        connecting?.cancel();
        this.#inFlight.delete(cancel);
        resolve(outcome);
      };
      cancel =
        manner.isStream === true
          ? firstResponse(channel, method.path, request, options, done)
          : channel.unary(method.path, request, options, done);
      this.#inFlight.add(cancel);
    });
    if (bytes === undefined) {
      this.#throwIfAborted(failure?.unsent !== true);
      const waitedMs = Math.round(clock.monotonic() - startedAt);
      const status: Status =
        isTooSlow && failure?.unsent === true
          ? { code: StatusCode.UNAVAILABLE, message: `no connection within ${waitedMs} ms`, unsent: true }
          : (failure ?? { code: StatusCode.INTERNAL, message: 'the call returned neither a response nor a status' });
      const verdict = caller.judge(status, endpoint);
      const timedOut = status.code === StatusCode.DEADLINE_EXCEEDED || status.code === StatusCode.CANCELLED;
      // A timeout after less than `attemptTimeoutMs` does not show that the member has failed.
      const cutShort = (isTooSlow || timedOut) && waitedMs < settings.attemptTimeoutMs;
      const { kind } = verdict.reason;
      if (!cutShort && (kind === 'unavailable' || kind === 'noLeader')) caller.noteFailure(endpoint, verdict);
      return { verdict, cutShort };
    }
    endpoints.noteSuccess(endpoint);
    try {
      return { response: method.response.decode(bytes), startedAt };
    } catch (cause) {
      const message = `malformed response to ${manner.operation}`;
      const reason = new EtcdError({ kind: 'malformedAnswer', message, endpoint }, { cause });
      return { verdict: { kind: 'fault', reason } };
    }
  }
}

const checksPerStall = 4;

/** Calls `onStall` once the channel has received nothing for `stallMs`. */
function whenStalled(clock: Clock, channel: Channel, stallMs: number, onStall: () => void): Pick<Timer, 'cancel'> {
  let received = channel.bytesReceived;
  let quietChecks = 0;
  const check = (): void => {
    quietChecks = channel.bytesReceived === received ? quietChecks + 1 : 0;
    received = channel.bytesReceived;
    if (quietChecks === checksPerStall) onStall();
    else timer = clock.setTimer(stallMs / checksPerStall, check);
  };
  let timer = clock.setTimer(stallMs / checksPerStall, check);
  return { cancel: () => timer.cancel() };
}
