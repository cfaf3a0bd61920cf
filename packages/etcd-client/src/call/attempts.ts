import type { Method } from '@tikv-client/etcd-proto';
import { followSignals } from '@tikv-client/runtime';
import type { CallLimits, Clock, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type { Channel, Metadata, Status, UnaryDone } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { EtcdError } from './etcd-error.js';
import type { EtcdClientSettings } from './options.js';
import { firstResponse } from './streams.js';
import type { Verdict } from './verdict.js';

/** How a call may be made. */
export interface CallManner {
  /** What it is called in errors: `put`. */
  readonly operation: string;
  /** Carrying it out twice is the same as once, so it is repeated when no answer came. */
  readonly repeatable: boolean;
  /** A member that sees no leader may answer. @default false */
  readonly leaderless?: boolean | undefined;
  /** The method is a bidirectional stream, on which one request gets one response. @default false */
  readonly isStream?: boolean | undefined;
  /** Only this member is asked. */
  readonly endpoint?: string | undefined;
  /** Called with the monotonic time at which the successful attempt started. */
  readonly onAnswered?: ((startedAt: number) => void) | undefined;
}

/** How long one member is waited for before the next one is asked. */
export interface Patience {
  /** Until there is a connection, in which time nothing is sent. */
  readonly connectMs: number;
  /** Until the response begins, and then for each pause in it. */
  readonly answerMs: number;
}

export interface Answered<Res> {
  readonly response: Res;
  readonly startedAt: number;
}

/** `hasty`: the member had less time than `attemptTimeoutMs`. */
type Outcome<Res> = Answered<Res> | { readonly verdict: Verdict; readonly hasty?: boolean };

interface AttemptDeps {
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly settings: EtcdClientSettings;
  readonly caller: {
    metadata(leaderless?: boolean): Metadata;
    judge(status: Status, endpoint: string): Verdict;
    noteFailure(endpoint: string, verdict: Verdict, channel: Channel): void;
    probe(channel: Channel): void;
  };
}

interface Call<Req, Res> {
  readonly method: Method<Req, Res>;
  readonly request: Uint8Array;
  readonly limits: CallLimits;
  readonly manner: CallManner;
}

/**
 * The attempts of one call, at most one per member at a time. An attempt that was sent is never cancelled for being slow: a repeatable
 * call goes to the next member as well, and the first response counts.
 */
export class Attempts<Req, Res> {
  /** The call's limits, with a signal that `end` aborts too. */
  readonly limits: CallLimits;
  readonly hasOthers: boolean;
  /** Resolves with the first response or final rejection of an attempt that `ask` has stopped waiting for. */
  readonly lateOutcome: Promise<Outcome<Res>>;
  readonly #deps: AttemptDeps;
  readonly #call: Call<Req, Res>;
  readonly #overdue = new Map<string, Promise<void>>();
  readonly #ended = new AbortController();
  readonly #release: (() => void) | undefined;
  #onLateOutcome: (outcome: Outcome<Res>) => void = () => {};
  #wasOverdue = false;

  constructor(deps: AttemptDeps, call: Call<Req, Res>) {
    this.#deps = deps;
    this.#call = call;
    this.hasOthers = call.manner.endpoint === undefined && deps.endpoints.addresses.length > 1;
    // Only a hedged attempt can outlive its call, and signals are expensive to create.
    const canHedge = this.hasOthers && call.manner.repeatable;
    const either = canHedge ? followSignals(call.limits.signal, this.#ended.signal) : undefined;
    this.limits = either === undefined ? call.limits : { deadline: call.limits.deadline, signal: either.signal };
    this.#release = either?.release;
    this.lateOutcome = new Promise((resolve) => (this.#onLateOutcome = resolve));
  }

  /** Resolves with the member's outcome, or with a verdict that it is slow while its attempt keeps running. */
  async ask(endpoint: string, patience: Patience): Promise<Outcome<Res>> {
    const { endpoints, clock, settings } = this.#deps;
    this.limits.signal?.throwIfAborted();
    if (this.#overdue.has(endpoint)) return this.#slow(endpoint, 'no response yet', true);
    const { repeatable } = this.#call.manner;
    const waitMs = repeatable ? patience.answerMs : settings.attemptTimeoutMs;
    const outcome = await new Promise<Outcome<Res>>((resolve, reject) => {
      const onSilence = (): void => {
        const hasty = waitMs < settings.attemptTimeoutMs;
        // Later calls need not wait for the same member. A write stays where it was sent.
        if (!hasty) endpoints.noteUnable(endpoint);
        if (!repeatable) return;
        this.#keepRunning(endpoint, attempt);
        resolve(this.#slow(endpoint, `no response within ${Math.round(waitMs)} ms`, hasty));
      };
      let silence: Pick<Timer, 'cancel'> | undefined =
        this.hasOthers && Number.isFinite(waitMs) ? clock.setTimer(waitMs, onSilence) : undefined;
      // While the response keeps arriving, asking another member would only compete with it for bandwidth.
      const onHeaders = (channel: Channel): void => {
        if (silence === undefined || this.#overdue.has(endpoint)) return;
        silence.cancel();
        silence = whenStalled(clock, channel, waitMs, onSilence);
      };
      const attempt = this.#attempt(endpoint, patience.connectMs, onHeaders);
      attempt.finally(() => silence?.cancel()).then(resolve, reject);
    });
    this.limits.signal?.throwIfAborted();
    return outcome;
  }

  async allEnded(): Promise<void> {
    await Promise.all(this.#overdue.values());
  }

  /** Cancels the attempts that are still running. */
  end(): void {
    if (this.#wasOverdue) this.#ended.abort();
    this.#release?.();
  }

  #keepRunning(endpoint: string, attempt: Promise<Outcome<Res>>): void {
    this.#wasOverdue = true;
    const onOutcome = (outcome: Outcome<Res>): void => {
      const isFinal =
        'response' in outcome || (outcome.verdict.kind === 'refuse' && outcome.verdict.reason.kind !== 'unimplemented');
      if (isFinal) this.#onLateOutcome(outcome);
    };
    // It rejects only when the call has been aborted, which the caller sees by itself.
    const ended = attempt.then(onOutcome, () => {}).finally(() => this.#overdue.delete(endpoint));
    this.#overdue.set(endpoint, ended);
  }

  #slow(endpoint: string, message: string, hasty: boolean): Outcome<Res> {
    const reason = new EtcdError({ kind: 'unavailable', message, endpoint }, { trace: false });
    return { verdict: { kind: 'unknown', reason }, hasty };
  }

  async #attempt(endpoint: string, connectMs: number, onHeaders: (channel: Channel) => void): Promise<Outcome<Res>> {
    const { caller, endpoints, clock, settings } = this.#deps;
    const { method, request, manner } = this.#call;
    const startedAt = clock.monotonic();
    const channel = endpoints.channel(endpoint);
    const onMetadata = (): void => onHeaders(channel);
    const options = { ...this.limits, metadata: caller.metadata(manner.leaderless), onMetadata };
    const receivedBefore = channel.bytesReceived;
    let isTooSlow = false;
    const [failure, bytes] = await new Promise<[Status | undefined, Uint8Array | undefined]>((resolve) => {
      // What waits for a connection was not sent, so it may still go elsewhere.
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
        resolve(outcome);
      };
      const cancel =
        manner.isStream === true
          ? firstResponse(channel, method.path, request, options, done)
          : channel.unary(method.path, request, options, done);
    });
    // The transport checks a silent connection when a call on it times out, which a cancelled attempt never does.
    const isOutrun = this.#overdue.has(endpoint) && this.#ended.signal.aborted;
    if (isOutrun && channel.state === 'ready' && channel.bytesReceived === receivedBefore) caller.probe(channel);
    this.limits.signal?.throwIfAborted();
    if (bytes === undefined) {
      const waitedMs = Math.round(clock.monotonic() - startedAt);
      const status: Status =
        isTooSlow && failure?.unsent === true
          ? { code: StatusCode.UNAVAILABLE, message: `no connection within ${waitedMs} ms`, unsent: true }
          : (failure ?? { code: StatusCode.INTERNAL, message: 'the call returned neither a response nor a status' });
      const verdict = caller.judge(status, endpoint);
      const timedOut = status.code === StatusCode.DEADLINE_EXCEEDED || status.code === StatusCode.CANCELLED;
      // A caller in a hurry says nothing of the member.
      const hasty = (isTooSlow || timedOut) && waitedMs < settings.attemptTimeoutMs;
      const { kind } = verdict.reason;
      if (!hasty && (kind === 'unavailable' || kind === 'noLeader')) {
        // Replacing the connection would cancel the other calls on it. Keepalive finds a dead one.
        if (timedOut && status.unsent !== true) endpoints.noteUnable(endpoint);
        else caller.noteFailure(endpoint, verdict, channel);
      }
      return { verdict, hasty };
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
