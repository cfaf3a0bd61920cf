import { AsyncResource } from 'node:async_hooks';
import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import { ClosedError, DeadlineExceededError, PdError, TimestampFallbackError } from '@tikv-client/errors';
import type { FailedAttempt } from '@tikv-client/errors';
import { pdMethods, pdpb } from '@tikv-client/kvproto';
import type { CallLimits, Clock, Logger, Random, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { ClientStream, Status } from '@tikv-client/transport';
import { patience } from '../call/patience.js';
import { judgeHeader, judgeStatus } from '../member/verdict.js';
import type { Verdict } from '../member/verdict.js';
import type { MemberDirectory } from '../member/member-directory.js';
import type { PdClientSettings } from '../options.js';
import type { PdClientSnapshot } from '../pd-client.js';
import { TimestampGuard } from './timestamp-guard.js';
import type { TsoBatch } from './tso-queue.js';
import { WaitingCalls } from './waiting-calls.js';
import type { WaitingCall } from './waiting-calls.js';

export interface TsoDeps {
  readonly directory: MemberDirectory;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly settings: PdClientSettings;
  readonly header: () => pdpb.RequestHeader;
  /** What all streams of one client together have handed out. */
  readonly highest: HighestTimestamp;
}

/** Whoever asks after a timestamp was handed out gets a later one, over whatever stream. */
export class HighestTimestamp {
  value = 0n;

  raise(to: bigint): void {
    if (to > this.value) this.value = to;
  }
}

/** Looks for the leader, and pauses between attempts that fail. */
interface Seeking {
  readonly kind: 'seeking';
  /** Ends the pause under way. */
  pause: AbortController | undefined;
  /** A call has come since the last attempt: it is worth one at once. */
  isWorthIt: boolean;
}

/** A stream to the member that leads. */
interface Open {
  readonly kind: 'open';
  readonly endpoint: string;
  /** The member that is asked: the one that leads, or one that passes calls on to it. */
  readonly at: string;
  call: ClientStream | undefined;
  /** Requests without an answer, oldest first: answers come in their order. */
  readonly batches: TsoBatch<WaitingCall>[];
  /** What the answer to each of them has to lie above. */
  readonly floors: bigint[];
  /** Encoded, by the number of timestamps that they ask for. */
  readonly requests: Map<number, Uint8Array>;
  /** Looks whether the oldest request is answered in time. */
  stall: Timer | undefined;
}

/**
 * | from | to | when |
 * | --- | --- | --- |
 * | resting | seeking | a call waits |
 * | seeking | open | there is a leader |
 * | seeking | resting | nobody waits any more, or no repetition helps |
 * | open | seeking | the stream has failed and calls wait |
 * | open | resting | it has failed and nobody waits; another member leads |
 * | any | closed | `close` |
 */
type Connection = { readonly kind: 'resting' } | Seeking | Open | { readonly kind: 'closed' };

/** Requests for more timestamps than this are encoded each time. */
const keptRequests = 256;

const resting: Connection = { kind: 'resting' };

/**
 * Timestamps over one stream to the leader. What is asked for within one turn of the event loop becomes one request; answers
 * come in the order of requests. When the stream fails, or another member leads, what is unanswered is asked for again on the
 * next stream: a timestamp of later is as good.
 */
export class TsoClient {
  readonly #deps: TsoDeps;
  readonly #guard = new TimestampGuard();
  readonly #calls: WaitingCalls;
  /** The stream serves all callers, so it runs in the async context in which the client was created. */
  readonly #context = new AsyncResource('PdTso');
  #connection: Connection = resting;
  /** The next turn of the event loop will dispatch. */
  #isScheduled = false;
  /** Since the last answer. */
  #failures = 0;
  #lastFailure: FailedAttempt | undefined;
  #batchesSent = 0;
  #streamsOpened = 0;

  constructor(deps: TsoDeps) {
    this.#deps = deps;
    const { clock, directory, settings } = deps;
    this.#calls = new WaitingCalls({
      clock,
      maxWaiting: settings.maxTsoQueue,
      late: () => this.#deadlineError(),
    });
    directory.onLeaderChange((leader) => {
      if (this.#connection.kind !== 'open' || this.#connection.endpoint === leader) return;
      this.#moveTo(resting, 'the leader changed');
      this.#schedule();
    });
  }

  get snapshot(): PdClientSnapshot['tso'] {
    return {
      queued: this.#calls.queued,
      batchesInFlight: this.#connection.kind === 'open' ? this.#connection.batches.length : 0,
      streamsOpened: this.#streamsOpened,
      batchesSent: this.#batchesSent,
      timestampsHandedOut: this.#calls.handedOut,
      last: this.#guard.last,
    };
  }

  get waiting(): number {
    return this.#calls.size;
  }

  /**
   * Asks for `count` timestamps, increasing. Throws or rejects with `DeadlineExceededError`, `TimestampFallbackError`, `PdError`, or the
   * signal's reason.
   */
  ask(
    count: number,
    limits: CallLimits,
    resolve: (timestamps: bigint[]) => void,
    reject: (error: unknown) => void,
  ): void {
    if (this.#connection.kind === 'closed') throw new ClosedError('client');
    this.#calls.add(count, limits, resolve, reject);
    if (this.#connection.kind === 'seeking') {
      this.#connection.isWorthIt = true;
      this.#connection.pause?.abort();
    }
    this.#schedule();
  }

  close(): void {
    this.#moveTo({ kind: 'closed' }, 'closed');
    this.#calls.close(new ClosedError('client'));
  }

  /** The only way from one state to another: what the old one holds is let go of here. */
  #moveTo(next: Connection, why: string): void {
    const left = this.#connection;
    this.#connection = next;
    if (left.kind === 'seeking') left.pause?.abort();
    if (left.kind !== 'open') return;
    left.stall?.cancel();
    left.call?.cancel(why);
    this.#calls.putBack(left.batches);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#deps.clock.nextTurn(() => {
      this.#isScheduled = false;
      if (this.#calls.size === 0) return;
      if (this.#connection.kind === 'resting') void this.#context.runInAsyncScope(() => this.#seek());
      else if (this.#connection.kind === 'open') this.#send(this.#connection);
    });
  }

  #send(open: Open): void {
    const { settings } = this.#deps;
    while (open.batches.length < settings.maxTsoBatchesInFlight && this.#connection === open) {
      const batch = this.#calls.cut(settings.maxTsoBatchSize);
      if (batch === undefined) break;
      open.batches.push(batch);
      open.floors.push(this.#deps.highest.value);
      this.#batchesSent += 1;
      open.call?.send(this.#request(open, batch.count));
    }
    if (open.stall === undefined) this.#watchForStall(open);
  }

  /** One is sent each turn of the event loop, and its count is all that differs. */
  #request({ requests }: Open, count: number): Uint8Array {
    const known = requests.get(count);
    if (known !== undefined) return known;
    const fields = { header: this.#deps.header(), count, dcLocation: 'global' };
    const request = pdpb.TsoRequest.encode(pdpb.TsoRequest.fromPartial(fields)).finish();
    if (count <= keptRequests) requests.set(count, request);
    return request;
  }

  /** Finds the leader, opens a stream to it, and pauses between attempts that fail. */
  async #seek(): Promise<void> {
    const { directory } = this.#deps;
    const seeking: Seeking = { kind: 'seeking', pause: undefined, isWorthIt: false };
    this.#moveTo(seeking, 'anew');
    const isOver = (): boolean => this.#connection !== seeking;
    try {
      let failed = this.#failures > 0 ? directory.leader : undefined;
      while (this.#calls.size > 0) {
        if (this.#failures > 0 || directory.leader === undefined) await directory.refresh();
        if (isOver()) return;
        const { leader } = directory;
        // A leader that has failed once may have been restarted; the second time only another one is worth an attempt at once, or
        // a call that has just come. The members are asked at a bounded rate all the same.
        if (leader === undefined || (this.#failures > 1 && leader === failed && !seeking.isWorthIt)) {
          await this.#pause(seeking, leader === undefined ? directory.lastFailure : undefined);
          if (isOver()) return;
          failed = undefined;
          this.#failures = Math.max(this.#failures, 1);
          if (leader === undefined) continue;
        }
        const now = directory.leader;
        if (now === undefined) continue;
        this.#open(now);
        return;
      }
      this.#moveTo(resting, 'no call is waiting');
    } catch (error) {
      // A pause ends with an error for reasons that no repetition heals.
      if (isOver()) return;
      this.#moveTo(resting, 'hopeless');
      this.#calls.rejectAll(error);
    }
  }

  async #pause(seeking: Seeking, reason: Error | undefined): Promise<void> {
    const { clock, random } = this.#deps;
    if (reason !== undefined) this.#lastFailure = { kind: backoffKinds.pdRpc.name, reason, time: clock.now() };
    const pause = new AbortController();
    seeking.pause = pause;
    // A new one each time: the pause must not grow with the time that PD is away.
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, signal: pause.signal });
    try {
      await backoffer.backoff(backoffKinds.pdRpc, this.#lastFailure?.reason ?? new Error('no leader'));
    } catch (error) {
      if (!pause.signal.aborted) throw error;
    } finally {
      seeking.pause = undefined;
    }
  }

  #open(endpoint: string): void {
    const { directory, settings } = this.#deps;
    const detour =
      (settings.forwarding ? directory.detour() : undefined) ??
      (settings.tsoFollowers ? directory.throughFollower() : undefined);
    const at = detour?.via ?? endpoint;
    const open: Open = {
      kind: 'open',
      endpoint,
      at,
      call: undefined,
      batches: [],
      floors: [],
      requests: new Map(),
      stall: undefined,
    };
    this.#moveTo(open, 'found');
    this.#streamsOpened += 1;
    // What a stream that was left still says is not heard.
    const isCurrent = (): boolean => this.#connection === open;
    open.call = directory.channel(at).stream(
      pdMethods.Tso.path,
      { deadline: Infinity, metadata: detour?.metadata },
      {
        onMessage: (message) => {
          if (isCurrent()) this.#onMessage(open, message);
        },
        onEnd: (status) => {
          if (isCurrent()) this.#onFailure(open, status);
        },
      },
    );
    this.#schedule();
  }

  #onMessage(open: Open, message: Uint8Array): void {
    const { endpoint, batches, floors } = open;
    const refuse = (text: string, cause?: unknown): void => {
      const reason = new PdError(
        { kind: 'malformedResponse', message: text, endpoint },
        cause === undefined ? {} : { cause },
      );
      this.#afterFailure({ kind: 'refuse', reason }, endpoint);
    };
    let response: pdpb.TsoResponse;
    try {
      response = pdpb.TsoResponse.decode(message);
    } catch (cause) {
      return refuse('malformed response to Tso', cause);
    }
    const verdict = judgeHeader(response.header, endpoint);
    if (verdict !== undefined) return this.#afterFailure(verdict, endpoint);
    const [batch] = batches;
    const { timestamp } = response;
    if (batch === undefined || timestamp === undefined || response.count !== batch.count) {
      return refuse(`unexpected response to Tso: requested ${batch?.count ?? 0} timestamps, got ${response.count}`);
    }
    batches.shift();
    const floor = floors.shift();
    this.#failures = 0;
    this.#deps.directory.noteSuccess(open.at);
    this.#deliver(batch, timestamp, floor, endpoint);
    if (this.#calls.queued > 0) this.#schedule();
  }

  #deliver(batch: TsoBatch<WaitingCall>, timestamp: pdpb.Timestamp, floor: bigint | undefined, endpoint: string): void {
    const { directory, logger, highest } = this.#deps;
    const { physical, logical, suffixBits } = timestamp;
    try {
      const { first, step } = this.#guard.accept({ physical, logical, suffixBits, count: batch.count }, floor);
      highest.raise(this.#guard.last);
      this.#calls.deliver(batch, first, step);
    } catch (error) {
      logger.error('PD issued invalid timestamps', { endpoint, error });
      this.#calls.refuse(batch, error);
      // An old leader is one way to get here.
      if (error instanceof TimestampFallbackError) void directory.refresh();
    }
  }

  #onFailure({ endpoint, at }: Open, status: Status): void {
    const ended =
      status.code === StatusCode.OK ? { code: StatusCode.UNAVAILABLE, message: 'the stream ended' } : status;
    const verdict = judgeStatus(ended, endpoint, this.#deps.directory.clusterId);
    if (ended.code === StatusCode.UNAVAILABLE || ended.code === StatusCode.DEADLINE_EXCEEDED) {
      this.#deps.directory.noteFailure(at, verdict.reason);
    }
    // Another one is taken for the next stream.
    if (at !== endpoint) this.#deps.directory.rest(at);
    this.#afterFailure(verdict, endpoint);
  }

  #afterFailure(verdict: Verdict, endpoint: string): void {
    const { clock, logger } = this.#deps;
    logger.debug('TSO stream failed', { endpoint, error: verdict.reason });
    this.#failures += 1;
    this.#lastFailure = { kind: undefined, reason: verdict.reason, time: clock.now() };
    this.#moveTo(resting, 'not served');
    if (verdict.kind === 'refuse') this.#calls.rejectAll(verdict.reason);
    else if (this.#calls.size > 0) void this.#seek();
  }

  /** A stream whose oldest request gets no answer in time is taken for dead. */
  #watchForStall(open: Open): void {
    const { clock, settings } = this.#deps;
    const [oldest] = open.batches;
    open.stall = undefined;
    if (oldest === undefined) return;
    const deadline = oldest.slices.reduce((least, { request }) => Math.min(least, request.deadline), Infinity);
    const patienceMs = patience(deadline - oldest.sentAt, settings.attemptTimeoutMs);
    const left = oldest.sentAt + patienceMs - clock.monotonic();
    if (left > 0) {
      open.stall = clock.setTimer(left, () => this.#watchForStall(open));
      return;
    }
    const message = this.#deps.directory.transport.explain(open.at, `no timestamps for ${Math.round(patienceMs)} ms`);
    this.#onFailure(open, { code: StatusCode.DEADLINE_EXCEEDED, message });
  }

  #deadlineError(): DeadlineExceededError {
    const { clock, directory } = this.#deps;
    // The deadline may pass before the first attempt has failed.
    const { lastError } = directory;
    const pending = lastError === undefined ? undefined : { kind: undefined, reason: lastError, time: clock.now() };
    const last = this.#failures > 0 ? this.#lastFailure : pending;
    return new DeadlineExceededError({ what: 'PD Tso', attempts: last === undefined ? [] : [last] });
  }
}
