import { Admission, Backoffer } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import {
  ClosedError,
  DeadlineExceededError,
  DeletionBounds,
  InvalidArgumentError,
  UndeterminedError,
  withCallerStack,
} from '@tikv-client/errors';
import { authMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import {
  CallMap,
  addAbortListener,
  followSignals,
  removeAbortListener,
  resolveCall,
  waitWithin,
} from '@tikv-client/runtime';
import type { CallLimits, CallOptions, Clock, Random, Timer } from '@tikv-client/runtime';
import type { Metadata, Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { Attempts } from './attempts.js';
import type { AttemptDeps, CallManner, Outcome, Success } from './attempts.js';
import { EtcdError } from './etcd-error.js';
import { connectTimeoutMs } from './options.js';
import type { EtcdClientSettings } from './options.js';
import { serverStream } from './streams.js';
import { Tokens } from './tokens.js';
import { judgeStatus } from './verdict.js';
import type { Verdict } from './verdict.js';

export interface CallerDeps {
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: EtcdClientSettings;
}

interface BegunCall {
  readonly limits: CallLimits & { readonly signal: AbortSignal };
  readonly release: () => void;
}

/** How a call that consists of several steps is run. */
interface LongCall {
  /** The timeout in milliseconds if the options have none. @default the client's, or none for a stream */
  readonly defaultTimeoutMs?: number | undefined;
  /** Whether a drain waits for it. Set it unless the call can wait indefinitely for other clients. */
  readonly isDrained: boolean;
  /** Whether it waits in a queue on the server. A drain aborts it last, and waits until it has left. @default false */
  readonly isQueued?: boolean | undefined;
}

const drained: LongCall = { isDrained: true };

/** Pauses between rounds over all members. */
const betweenRounds: BackoffKind = {
  name: 'etcd',
  baseMs: 50,
  capMs: 1_000,
  jitter: 'equal',
  reason: 'etcdUnavailable',
  label: 'etcd',
};

/**
 * The maximum number of token renewals for one call. If that many new tokens are rejected, the token is not the cause.
 */
const maxRenewals = 3;

/** The number of requests, and of longer operations, that start at once. */
const maxActive = 2_048;

/** Sends unary calls to one member after another, until one responds or the deadline passes. */
export class EtcdCaller {
  readonly #deps: CallerDeps;
  readonly #attemptDeps: AttemptDeps;
  readonly #closing = new AbortController();
  /** The calls that `close` aborts, each with how a drain treats it. */
  readonly #running = new CallMap<{ abort(reason: unknown): void }, LongCall>();
  readonly #requests: Admission;
  /** Operations queue separately, so that the commit of one does not wait behind the first reads of all the others. */
  readonly #operations: Admission;
  readonly tokens: Tokens;
  readonly bounds: DeletionBounds;

  constructor(deps: CallerDeps) {
    this.#deps = deps;
    this.#requests = new Admission(deps.clock, maxActive);
    this.#operations = new Admission(deps.clock, maxActive);
    this.#attemptDeps = { ...deps, caller: this };
    const { user, password, token, strictDeleteBounds } = deps.settings;
    this.bounds = new DeletionBounds(strictDeleteBounds, 'ETCD_UNDEFINED_BOUND');
    this.tokens = new Tokens(user === undefined ? undefined : () => this.#authenticate(user, password ?? ''), token);
  }

  /** Aborted by `close`. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Whether a call that a drain lets finish is running. */
  get isBusy(): boolean {
    for (const { isDrained } of this.#running.values()) if (isDrained) return true;
    return false;
  }

  /** Takes one step of a drain, and returns whether there is a call to wait for. */
  drain(): boolean {
    if (this.isBusy) return true;
    const queued = [...this.#running.entries()].filter(([, { isQueued }]) => isQueued === true);
    for (const [call] of queued) call.abort(new ClosedError('etcd client'));
    return queued.length > 0;
  }

  /** Runs `work` with the deadline and signal of one user call. `close` aborts the signal too. */
  async within<T>(
    options: CallOptions | undefined,
    kind: LongCall,
    work: (limits: CallLimits) => Promise<T>,
  ): Promise<T> {
    const given = this.#limits(options, kind.defaultTimeoutMs);
    const { limits, release } = this.#follow(given, kind);
    try {
      const turn = this.#operations.enter(given);
      if (turn !== undefined) await turn;
      limits.signal.throwIfAborted();
      return await work(limits);
    } finally {
      release();
      this.#operations.leave(given);
    }
  }

  /** Like `within`, for a call that is not a single promise, such as a stream. Call `release` when it has finished. */
  begin(options: CallOptions | undefined, kind: LongCall): BegunCall {
    return this.#follow(this.#limits(options, kind.defaultTimeoutMs ?? Infinity), kind);
  }

  #limits(options: CallOptions | undefined, defaultTimeoutMs = this.#deps.settings.timeoutMs): CallLimits {
    this.#closing.signal.throwIfAborted();
    return resolveCall(this.#deps.clock, options, defaultTimeoutMs, InvalidArgumentError.of);
  }

  #follow({ deadline, signal: given }: CallLimits, kind: LongCall): BegunCall {
    const call = new AbortController();
    const onAbort = (): void => call.abort(given?.reason);
    addAbortListener(given, onAbort);
    this.#running.set(call, kind);
    const release = (): void => {
      this.#running.delete(call);
      removeAbortListener(given, onAbort);
    };
    return { limits: { deadline, signal: call.signal }, release };
  }

  /**
   * Makes one call with its own deadline. `close` aborts it.
   * @throws `EtcdError` if the server rejects it, `UndeterminedError` if a write was sent and got no response,
   * `DeadlineExceededError`, or the signal's reason.
   */
  call<Req, Res>(
    method: Method<Req, Res>,
    fields: DeepPartial<Req>,
    options: CallOptions | undefined,
    manner: CallManner,
  ): Promise<Res> {
    return withCallerStack(this.#call(method, fields, options, manner), options);
  }

  async #call<Req, Res>(
    method: Method<Req, Res>,
    fields: DeepPartial<Req>,
    options: CallOptions | undefined,
    manner: CallManner,
  ): Promise<Res> {
    const limits = this.#limits(options);
    const request = method.request.encode(method.request.fromPartial(fields));
    const attempts = new Attempts(this.#attemptDeps, { method, request, limits, manner });
    this.#running.set(attempts, drained);
    let outcome: Outcome<Res>;
    try {
      const turn = this.#requests.enter(limits);
      if (turn !== undefined) await turn;
      outcome = await this.#tryMembers(attempts, manner);
    } catch (error) {
      if (attempts.lateOutcome === undefined) throw error;
      outcome = attempts.lateOutcome;
    } finally {
      attempts.end();
      this.#requests.leave(limits);
      this.#running.delete(attempts);
    }
    if ('verdict' in outcome) throw traced(outcome.verdict.reason);
    manner.onAnswered?.(outcome.startedAt);
    return outcome.response;
  }

  async #tryMembers<Req, Res>(attempts: Attempts<Req, Res>, manner: CallManner): Promise<Success<Res>> {
    const { clock, endpoints, random } = this.#deps;
    const { operation } = manner;
    const { deadline } = attempts;
    let backoffer: Backoffer | undefined;
    let connectMs = connectTimeoutMs;
    let renewals = 0;
    let round: string[] = [];
    for (;;) {
      if (this.tokens.missing) await this.#renewToken(undefined, attempts.limits(), operation);
      if (round.length === 0) round = manner.endpoint === undefined ? endpoints.inOrder() : [manner.endpoint];
      const endpoint = round.shift() as string;
      const token = this.tokens.current;
      // Even a call with a short deadline must reach the next member if this one hangs.
      const maxMs = (deadline - clock.monotonic()) / (round.length === 0 ? 1 : 2);
      const outcome = await attempts.send(endpoint, Math.min(connectMs, maxMs));
      if ('response' in outcome) return outcome;
      const { kind, reason } = outcome.verdict;
      if ((kind === 'unknown' || kind === 'fault') && !manner.repeatable) {
        throw new UndeterminedError(operation, { cause: reason });
      }
      if (reason.kind === 'unimplemented' && round.length > 0) {
        // The endpoint is not an etcd member, or runs an older version.
        endpoints.noteUnable(endpoint);
        continue;
      }
      const isOnlyLearner = outcome.verdict.isLearner === true && !attempts.hasOthers;
      if (kind === 'refuse' || kind === 'fault' || isOnlyLearner) throw traced(reason);
      if (clock.monotonic() >= deadline) throw late(operation, reason, backoffer, clock);
      if (kind === 'authenticate') {
        if (outcome.verdict.isOvertaken !== true) renewals += 1;
        if (renewals > maxRenewals) throw traced(reason);
        await this.#renewToken(token, attempts.limits(), operation);
        round.unshift(endpoint);
        continue;
      }
      if (round.length > 0) continue;
      connectMs *= 2;
      backoffer ??= new Backoffer({ maxSleepMs: 0 }, { clock, random, operation, ...attempts.limits() });
      await backoffer.backoff(betweenRounds, reason).catch(async (error: unknown) => {
        // No time is left for another round, but an attempt that is still running may get a response.
        await attempts.allEnded();
        throw error;
      });
    }
  }

  /**
   * Reads a server stream from the current member, for work that the caller can also finish in another way.
   *
   * The iteration ends without an error if the call fails, or if no message is yielded for `attemptTimeoutMs`. That
   * timeout also closes the stream if the consumer has abandoned the iterator.
   */
  async *tryStream<Req, Res>(
    method: Method<Req, Res>,
    request: Req,
    options: CallOptions,
    leaderless: boolean,
  ): AsyncGenerator<Res, void, undefined> {
    const { clock, endpoints, settings } = this.#deps;
    const { limits, release } = this.begin({ signal: options.signal }, drained);
    const stalled = new AbortController();
    const { signal } = followSignals(limits.signal, stalled.signal);
    const stallMs = Math.min(settings.attemptTimeoutMs, options.timeoutMs ?? settings.timeoutMs);
    const giveUp = (): void => {
      stalled.abort();
      release();
    };
    const startTimer = (): Timer | undefined => (stallMs === Infinity ? undefined : clock.setTimer(stallMs, giveUp));
    const channel = endpoints.channel(endpoints.inOrder()[0] as string);
    const rpc = { deadline: Infinity, signal, metadata: this.metadata(leaderless) };
    let timer = startTimer();
    try {
      for await (const bytes of serverStream(channel, method.path, method.request.encode(request), rpc)) {
        limits.signal.throwIfAborted();
        if (stalled.signal.aborted) return;
        timer?.cancel();
        timer = startTimer();
        yield method.response.decode(bytes);
      }
    } finally {
      timer?.cancel();
      release();
    }
  }

  /** Returns the token and, unless `leaderless`, the header that makes a member without a leader fail the call. */
  metadata(leaderless = false): Metadata {
    return leaderless ? this.tokens.metadata() : [['hasleader', 'true'], ...this.tokens.metadata()];
  }

  /** Classifies a status that is not OK. */
  judge(status: Status, endpoint: string): Verdict {
    return judgeStatus(status, endpoint, this.tokens.canRenew);
  }

  /**
   * Makes later calls prefer other members. The channel stays open, because it reconnects by itself, and behind a proxy
   * one failed call says nothing about the others.
   */
  noteFailure(endpoint: string, { isMoved }: Verdict): void {
    if (isMoved !== true) this.#deps.endpoints.noteUnable(endpoint);
  }

  close(): void {
    this.#closing.abort(new ClosedError('etcd client'));
    for (const queue of [this.#requests, this.#operations]) queue.close(this.#closing.signal.reason);
    for (const call of this.#running.keys()) call.abort(this.#closing.signal.reason);
  }

  #renewToken(stale: string | undefined, limits: CallLimits, operation: string): Promise<void> {
    const { clock } = this.#deps;
    const tooLate = (): Error => new DeadlineExceededError({ what: `authentication for ${operation}` });
    return waitWithin(this.tokens.renew(stale), clock, limits, tooLate);
  }

  /** Fetches a token, or undefined if authentication is off. It has its own deadline, because many calls may wait for it. */
  async #authenticate(name: string, password: string): Promise<string | undefined> {
    const { user: _user, password: _password, ...anonymous } = this.#deps.settings;
    const caller = new EtcdCaller({ ...this.#deps, settings: anonymous });
    const manner = { operation: 'authentication', repeatable: true };
    try {
      return (await caller.call(authMethods.Authenticate, { name, password }, { signal: this.closing }, manner)).token;
    } catch (error) {
      if (error instanceof EtcdError && error.kind === 'authNotEnabled') return undefined;
      throw error;
    }
  }
}

/** Copies an error with a stack trace, which the errors of single attempts lack. */
function traced({ kind, text, endpoint, compactRevision, grpcCode }: EtcdError): EtcdError {
  return new EtcdError({ kind, message: text, endpoint, compactRevision, grpcCode });
}

function late(operation: string, reason: Error, backoffer: Backoffer | undefined, clock: Clock): DeadlineExceededError {
  const last = { kind: undefined, reason, time: clock.now() };
  return new DeadlineExceededError({ what: operation, attempts: [...(backoffer?.latestAttempts() ?? []), last] });
}
