import { AsyncResource } from 'node:async_hooks';
import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import { ClosedError, DeadlineExceededError, PdError, TimestampFallbackError } from '@tikv-client/errors';
import type { FailedAttempt } from '@tikv-client/errors';
import { pdMethods, pdpb } from '@tikv-client/kvproto';
import type { CallLimits, Clock, Logger, Random, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { ClientStream, Status } from '@tikv-client/transport';
import { attemptTimeout } from '../call/attempt-timeout.js';
import { classifyHeader, classifyStatus } from '../member/verdict.js';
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
  /** The highest timestamp that any stream of this client has returned. */
  readonly highest: HighestTimestamp;
}

/** The highest timestamp received on any stream. The response to a later request is rejected unless it is higher. */
export class HighestTimestamp {
  value = 0n;

  raise(to: bigint): void {
    if (to > this.value) this.value = to;
  }
}

/** The state of looking for the leader, with a backoff between failed attempts. */
interface Connecting {
  readonly kind: 'connecting';
  /** Cancels the current backoff. */
  pause: AbortController | undefined;
  /** Whether a new call has arrived, which justifies an immediate attempt. */
  hasNewCall: boolean;
}

/** The state of having a stream to the leader. */
interface Open {
  readonly kind: 'open';
  readonly endpoint: string;
  /** The member that the stream connects to: the leader, or a follower that forwards to it. */
  readonly at: string;
  call: ClientStream | undefined;
  /** Requests in flight, oldest first. Responses arrive in the same order. */
  readonly batches: TsoBatch<WaitingCall>[];
  /** For each request, the timestamp that its response must exceed. */
  readonly floors: bigint[];
  /** Encoded requests, cached by their count of timestamps. */
  readonly requests: Map<number, Uint8Array>;
  /** Checks that the oldest request gets a response in time. */
  stall: Timer | undefined;
}

/**
 * The state of the connection.
 *
 * | From | To | When |
 * | --- | --- | --- |
 * | idle | connecting | a call is waiting |
 * | connecting | open | there is a leader |
 * | connecting | idle | no call is waiting, or the error is permanent |
 * | open | idle | the stream has failed, or the leader has changed |
 * | any | closed | `close` |
 */
type Connection = { readonly kind: 'idle' } | Connecting | Open | { readonly kind: 'closed' };

/** Requests for more timestamps than this are encoded each time. */
const maxCachedCount = 256;

const idle: Connection = { kind: 'idle' };

/**
 * Fetches timestamps over one stream to the leader. The calls of one event-loop iteration are batched into one request,
 * and responses arrive in request order. If the stream fails or the leader changes, requests in flight are sent again
 * on the next stream, because a later timestamp is equally valid.
 */
export class TsoClient {
  readonly #deps: TsoDeps;
  readonly #guard = new TimestampGuard();
  readonly #calls: WaitingCalls;
  /** The stream serves all callers, so it runs in the async context in which the client was created. */
  readonly #context = new AsyncResource('PdTso');
  #connection: Connection = idle;
  /** Whether a dispatch is scheduled for the next event-loop iteration. */
  #isScheduled = false;
  /** Failures since the last response. */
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
      this.#moveTo(idle, 'the leader changed');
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
   * Requests `count` increasing timestamps. Throws or rejects with `DeadlineExceededError`, `TimestampFallbackError`,
   * `PdError` or the signal's reason.
   */
  request(
    count: number,
    limits: CallLimits,
    resolve: (timestamps: bigint[]) => void,
    reject: (error: unknown) => void,
  ): void {
    if (this.#connection.kind === 'closed') throw new ClosedError('client');
    this.#calls.add(count, limits, resolve, reject);
    if (this.#connection.kind === 'connecting') {
      this.#connection.hasNewCall = true;
      this.#connection.pause?.abort();
    }
    this.#schedule();
  }

  close(): void {
    this.#moveTo({ kind: 'closed' }, 'closed');
    this.#calls.close(new ClosedError('client'));
  }

  /** Changes the state, and releases the resources of the previous one. All transitions go through it. */
  #moveTo(next: Connection, reason: string): void {
    const previous = this.#connection;
    this.#connection = next;
    if (previous.kind === 'connecting') previous.pause?.abort();
    if (previous.kind !== 'open') return;
    previous.stall?.cancel();
    previous.call?.cancel(reason);
    this.#calls.putBack(previous.batches);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#deps.clock.nextTurn(() => {
      this.#isScheduled = false;
      if (this.#calls.size === 0) return;
      if (this.#connection.kind === 'idle') void this.#context.runInAsyncScope(() => this.#connect());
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

  /** Encodes a request. Encodings are cached, because requests are frequent and differ only in their count. */
  #request({ requests }: Open, count: number): Uint8Array {
    const known = requests.get(count);
    if (known !== undefined) return known;
    const fields = { header: this.#deps.header(), count, dcLocation: 'global' };
    const request = pdpb.TsoRequest.encode(pdpb.TsoRequest.fromPartial(fields)).finish();
    if (count <= maxCachedCount) requests.set(count, request);
    return request;
  }

  /** Finds the leader, opens a stream to it, and pauses between attempts that fail. */
  async #connect(): Promise<void> {
    const { directory } = this.#deps;
    const connecting: Connecting = { kind: 'connecting', pause: undefined, hasNewCall: false };
    this.#moveTo(connecting, 'connecting');
    const isOver = (): boolean => this.#connection !== connecting;
    try {
      let failed = this.#failures > 0 ? directory.leader : undefined;
      while (this.#calls.size > 0) {
        if (this.#failures > 0 || directory.leader === undefined) await directory.refresh();
        if (isOver()) return;
        const { leader } = directory;
        // A leader that failed once may have restarted, so retry immediately. After a second failure, back off unless
        // the leader has changed or a new call has arrived. Member refreshes are rate-limited either way.
        if (leader === undefined || (this.#failures > 1 && leader === failed && !connecting.hasNewCall)) {
          await this.#pause(connecting, leader === undefined ? directory.lastFailure : undefined);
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
      this.#moveTo(idle, 'no call is waiting');
    } catch (error) {
      // A backoff throws only for errors that no retry can fix.
      if (isOver()) return;
      this.#moveTo(idle, 'permanent error');
      this.#calls.rejectAll(error);
    }
  }

  async #pause(connecting: Connecting, reason: Error | undefined): Promise<void> {
    const { clock, random } = this.#deps;
    if (reason !== undefined) this.#lastFailure = { kind: backoffKinds.pdRpc.name, reason, time: clock.now() };
    const pause = new AbortController();
    connecting.pause = pause;
    // Use a new backoffer each time, so that the pause does not grow during a long outage.
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, signal: pause.signal });
    try {
      await backoffer.backoff(backoffKinds.pdRpc, this.#lastFailure?.reason ?? new Error('no leader'));
    } catch (error) {
      if (!pause.signal.aborted) throw error;
    } finally {
      connecting.pause = undefined;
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
    this.#moveTo(open, 'found the leader');
    this.#streamsOpened += 1;
    // Ignore the events of a stream that has been replaced.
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
    const rejectBatch = (text: string, cause?: unknown): void => {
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
      return rejectBatch('malformed response to Tso', cause);
    }
    const verdict = classifyHeader(response.header, endpoint);
    if (verdict !== undefined) return this.#afterFailure(verdict, endpoint);
    const [batch] = batches;
    const { timestamp } = response;
    if (batch === undefined || timestamp === undefined || response.count !== batch.count) {
      return rejectBatch(
        `unexpected response to Tso: requested ${batch?.count ?? 0} timestamps, got ${response.count}`,
      );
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
      this.#calls.rejectBatch(batch, error);
      // One possible cause is a deposed leader.
      if (error instanceof TimestampFallbackError) void directory.refresh();
    }
  }

  #onFailure({ endpoint, at }: Open, status: Status): void {
    const ended =
      status.code === StatusCode.OK ? { code: StatusCode.UNAVAILABLE, message: 'the stream ended' } : status;
    const verdict = classifyStatus(ended, endpoint, this.#deps.directory.clusterId);
    if (ended.code === StatusCode.UNAVAILABLE || ended.code === StatusCode.DEADLINE_EXCEEDED) {
      this.#deps.directory.noteFailure(at, verdict.reason);
    }
    // Skip this follower for the next stream.
    if (at !== endpoint) this.#deps.directory.rest(at);
    this.#afterFailure(verdict, endpoint);
  }

  #afterFailure(verdict: Verdict, endpoint: string): void {
    const { clock, logger } = this.#deps;
    logger.debug('TSO stream failed', { endpoint, error: verdict.reason });
    this.#failures += 1;
    this.#lastFailure = { kind: undefined, reason: verdict.reason, time: clock.now() };
    this.#moveTo(idle, 'the stream failed');
    if (verdict.kind === 'refuse') this.#calls.rejectAll(verdict.reason);
    else if (this.#calls.size > 0) void this.#connect();
  }

  /** Fails the stream if its oldest request gets no response in time. */
  #watchForStall(open: Open): void {
    const { clock, settings } = this.#deps;
    const [oldest] = open.batches;
    open.stall = undefined;
    if (oldest === undefined) return;
    const deadline = oldest.slices.reduce((earliest, { request }) => Math.min(earliest, request.deadline), Infinity);
    const timeoutMs = attemptTimeout(deadline - oldest.sentAt, settings.attemptTimeoutMs);
    const left = oldest.sentAt + timeoutMs - clock.monotonic();
    if (left > 0) {
      open.stall = clock.setTimer(left, () => this.#watchForStall(open));
      return;
    }
    const message = this.#deps.directory.transport.explain(open.at, `no timestamps for ${Math.round(timeoutMs)} ms`);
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
