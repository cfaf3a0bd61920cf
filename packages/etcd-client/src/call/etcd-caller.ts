import { Backoffer } from '@tikv-client/backoff';
import type { BackoffKind } from '@tikv-client/backoff';
import { ClosedError, DeadlineExceededError, InvalidArgumentError, UndeterminedError } from '@tikv-client/errors';
import { authMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { followSignals, resolveCall, shareSignal, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, CallOptions, Clock, Random, Timer } from '@tikv-client/runtime';
import type { Channel, Metadata, Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { Attempts } from './attempts.js';
import type { Answered, CallManner, Patience } from './attempts.js';
import { EtcdError } from './etcd-error.js';
import { connectPatienceMs } from './options.js';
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

/** Pauses between rounds over all members. */
const betweenRounds: BackoffKind = {
  name: 'etcd',
  baseMs: 50,
  capMs: 1_000,
  jitter: 'equal',
  reason: 'etcdUnavailable',
  label: 'etcd',
};

/** A server that takes no token however new it is refuses for another reason. */
const maxRenewals = 3;

/** Makes unary calls to whichever member answers, until one does or the caller's deadline has passed. */
export class EtcdCaller {
  readonly #deps: CallerDeps;
  readonly #closing = new AbortController();
  /** Not listeners of `#closing`: adding or removing one of those takes time in proportion to their number. */
  readonly #running = new Set<AbortController>();
  readonly #probed = new Set<Channel>();
  readonly tokens: Tokens;

  constructor(deps: CallerDeps) {
    this.#deps = deps;
    const { user, password, token } = deps.settings;
    this.tokens = new Tokens(user === undefined ? undefined : () => this.#authenticate(user, password ?? ''), token);
  }

  /** Aborted by `close`. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Runs `work` under the limits of one user call; `close` ends it too. `defaultTimeoutMs` is the client's unless given. */
  async within<T>(
    options: CallOptions | undefined,
    work: (limits: CallLimits) => Promise<T>,
    defaultTimeoutMs = this.#deps.settings.timeoutMs,
  ): Promise<T> {
    const { limits, release } = this.begin(options, defaultTimeoutMs);
    try {
      return await work(limits);
    } finally {
      release();
    }
  }

  /** The limits of a user call, for one that is no promise: `release` them when it is over. */
  begin(
    options: CallOptions | undefined,
    defaultTimeoutMs: number,
  ): { readonly limits: CallLimits & { readonly signal: AbortSignal }; readonly release: () => void } {
    const closing = this.#closing.signal;
    closing.throwIfAborted();
    const { clock } = this.#deps;
    const { deadline, signal: asked } = resolveCall(clock, options, defaultTimeoutMs, InvalidArgumentError.of);
    const call = new AbortController();
    const onAbort = (): void => call.abort(asked?.reason);
    if (asked?.aborted === true) onAbort();
    else if (asked !== undefined) shareSignal(asked).addEventListener('abort', onAbort);
    this.#running.add(call);
    const release = (): void => {
      this.#running.delete(call);
      asked?.removeEventListener('abort', onAbort);
    };
    return { limits: { deadline, signal: call.signal }, release };
  }

  /** One call under its own limits. */
  call<Req, Res>(
    method: Method<Req, Res>,
    fields: DeepPartial<Req>,
    options: CallOptions | undefined,
    manner: CallManner,
  ): Promise<Res> {
    return this.within(options, (limits) => this.callWithin(method, fields, limits, manner));
  }

  /**
   * One call as part of another. Throws `EtcdError` (the server refuses), `UndeterminedError` (a write was sent and not answered),
   * `DeadlineExceededError` or the signal's reason.
   */
  async callWithin<Req, Res>(
    method: Method<Req, Res>,
    fields: DeepPartial<Req>,
    limits: CallLimits,
    manner: CallManner,
  ): Promise<Res> {
    const request = method.request.encode(method.request.fromPartial(fields));
    const attempts = new Attempts({ ...this.#deps, caller: this }, { method, request, limits, manner });
    try {
      const answered = await Promise.race([this.#askInTurn(attempts, manner), attempts.lateOutcome]);
      if ('verdict' in answered) throw traced(answered.verdict.reason);
      manner.onAnswered?.(answered.startedAt);
      return answered.response;
    } finally {
      attempts.end();
    }
  }

  async #askInTurn<Req, Res>(attempts: Attempts<Req, Res>, manner: CallManner): Promise<Answered<Res>> {
    const { clock, endpoints, random, settings } = this.#deps;
    const { operation } = manner;
    const { limits } = attempts;
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, operation, ...limits });
    let patience: Patience = { connectMs: connectPatienceMs, answerMs: settings.attemptTimeoutMs };
    let renewals = 0;
    let round: string[] = [];
    const hasty = new Set<string>();
    for (;;) {
      if (this.tokens.missing) await this.#renewToken(undefined, limits, operation);
      if (round.length === 0) round = manner.endpoint === undefined ? endpoints.inOrder() : [manner.endpoint];
      const endpoint = round.shift() as string;
      const token = this.tokens.current;
      // A short call too has to reach the next member when this one hangs.
      const leftMs = limits.deadline - clock.monotonic();
      const longestMs = round.length === 0 ? leftMs : leftMs / 2;
      const outcome = await attempts.ask(endpoint, {
        connectMs: Math.min(patience.connectMs, longestMs),
        answerMs: Math.min(patience.answerMs, longestMs),
      });
      if ('response' in outcome) {
        // Somebody else has answered where they did not.
        for (const one of hasty) if (one !== endpoint) endpoints.noteUnable(one);
        return outcome;
      }
      const { kind, reason } = outcome.verdict;
      if (outcome.hasty === true) hasty.add(endpoint);
      if ((kind === 'unknown' || kind === 'fault') && !manner.repeatable) {
        throw new UndeterminedError(operation, { cause: reason });
      }
      if (reason.kind === 'unimplemented' && round.length > 0) {
        // Something else than a member answers there, or an older one.
        endpoints.noteUnable(endpoint);
        continue;
      }
      const isOnlyLearner = outcome.verdict.isLearner === true && !attempts.hasOthers;
      if (kind === 'refuse' || kind === 'fault' || isOnlyLearner) throw traced(reason);
      if (clock.monotonic() >= limits.deadline) throw late(operation, reason, backoffer, clock);
      if (kind === 'authenticate') {
        if (outcome.verdict.isOvertaken !== true) renewals += 1;
        if (renewals > maxRenewals) throw traced(reason);
        await this.#renewToken(token, limits, operation);
        round.unshift(endpoint);
        continue;
      }
      if (round.length > 0) continue;
      patience = { connectMs: patience.connectMs * 2, answerMs: patience.answerMs * 2 };
      await backoffer.backoff(betweenRounds, reason).catch(async (error: unknown) => {
        // No time is left for another round, but an attempt that is still running may be answered.
        await attempts.allEnded();
        throw error;
      });
    }
  }

  /**
   * Reads a server stream from the current member, for work that the caller can also finish in another way. It ends without an error
   * if the call fails, or if no message is passed on for `attemptTimeoutMs`. That also frees the stream of a reader that has gone away.
   */
  async *tryStream<Req, Res>(
    method: Method<Req, Res>,
    request: Req,
    options: CallOptions,
    leaderless: boolean,
  ): AsyncGenerator<Res, void, undefined> {
    const { clock, endpoints, settings } = this.#deps;
    const { limits, release } = this.begin({ signal: options.signal }, Infinity);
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

  /** What streams carry: the token, and the wish to hear when the member has lost the leader. */
  metadata(leaderless = false): Metadata {
    return leaderless ? this.tokens.metadata() : [['hasleader', 'true'], ...this.tokens.metadata()];
  }

  /** What a status that is not OK means to this client. */
  judge(status: Status, endpoint: string): Verdict {
    return judgeStatus(status, endpoint, this.tokens.canRenew);
  }

  /** The next calls go to others first. Only a member that did not answer for itself gets a new connection. */
  noteFailure(endpoint: string, { reason }: Verdict, channel?: Channel): void {
    const { endpoints } = this.#deps;
    if (reason.text.startsWith('etcdserver: ')) endpoints.noteUnable(endpoint);
    else endpoints.noteFailure(endpoint, channel);
  }

  /** Sends a cheap request whose response is ignored. If it times out in silence, the transport pings and replaces the connection. */
  probe(channel: Channel): void {
    if (this.#probed.has(channel)) return;
    this.#probed.add(channel);
    const { clock, settings } = this.#deps;
    const { path, request } = maintenanceMethods.Status;
    const options = { deadline: clock.monotonic() + settings.attemptTimeoutMs, metadata: this.metadata(true) };
    channel.unary(path, request.encode({}), options, () => void this.#probed.delete(channel));
  }

  close(): void {
    this.#closing.abort(new ClosedError('etcd client'));
    for (const call of this.#running) call.abort(this.#closing.signal.reason);
  }

  #renewToken(stale: string | undefined, limits: CallLimits, operation: string): Promise<void> {
    const { clock } = this.#deps;
    const tooLate = (): Error => new DeadlineExceededError({ what: `authentication for ${operation}` });
    return waitWithin(this.tokens.renew(stale), clock, limits, tooLate);
  }

  /** Undefined where authentication is off. Asks on its own account: many calls may wait for it. */
  async #authenticate(name: string, password: string): Promise<string | undefined> {
    const { clock, settings, endpoints, random } = this.#deps;
    const { user: _user, password: _password, ...anonymous } = settings;
    const caller = new EtcdCaller({ endpoints, clock, random, settings: anonymous });
    const limits = { deadline: clock.monotonic() + settings.timeoutMs, signal: this.#closing.signal };
    const manner = { operation: 'authentication', repeatable: true };
    try {
      return (await caller.callWithin(authMethods.Authenticate, { name, password }, limits, manner)).token;
    } catch (error) {
      if (error instanceof EtcdError && error.kind === 'authNotEnabled') return undefined;
      throw error;
    }
  }
}

/** A reason that becomes the caller's error shows where the call was made. */
function traced({ kind, text, endpoint, compactRevision }: EtcdError): EtcdError {
  return new EtcdError({ kind, message: text, endpoint, compactRevision });
}

function late(operation: string, reason: Error, backoffer: Backoffer, clock: Clock): DeadlineExceededError {
  const last = { kind: undefined, reason, time: clock.now() };
  return new DeadlineExceededError({ what: operation, attempts: [...backoffer.latestAttempts(), last] });
}
