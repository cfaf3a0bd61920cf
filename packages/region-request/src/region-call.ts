import type { Backoffer } from '@tikv-client/backoff';
import { backoffKinds } from '@tikv-client/backoff';
import { BodyMissingError, ClosedError, UndeterminedError } from '@tikv-client/errors';
import type { DeadlineExceededError } from '@tikv-client/errors';
import { chain } from '@tikv-client/interceptor';
import type { Command, errorpb, kvrpcpb } from '@tikv-client/kvproto';
import type { LocateOptions, PendingBackoff, Region, ReplicaSelector, Target } from '@tikv-client/region-cache';
import { sameVerId } from '@tikv-client/region-cache';
import { RpcError } from '@tikv-client/rpc';
import { newBackoffer, regionBackoffKinds } from './backoff.js';
import { ValueRequestPlan } from './decide/value-request-plan.js';
import { deadlineError, redacted, serverError, tooLargeError } from './decide/call-errors.js';
import { attemptTimeout, canFailOver, failoverMs, longestAttemptMs } from './decide/attempt-timeout.js';
import { mayBeApplied, reportsUnknownOutcome, settlesEarlierAttempts } from './decide/may-be-applied.js';
import { isReplaceable, leaderTarget } from './decide/select-options.js';
import { sendVerdict } from './decide/send-failure.js';
import {
  backOffExhausted,
  handleRegionError,
  learnFromFailure,
  learnFromLatency,
  learnFromResponse,
} from './effects.js';
import { leaderPrefix, sourcePrefixOf } from './context.js';
import { startIntercepted } from './interceptors/intercepted.js';
import { waitForPermit } from './interceptors/admission.js';
import type { Abandonment } from './interceptors/interceptor-wait.js';
import { rpcTarget } from './interceptors/rpc-call.js';
import type { Permit } from './interceptors/rpc-call.js';
import { LeaderWatch } from './leader-watch.js';
import { cachedRegion, lookedUpRegion, newSelector } from './lookup.js';
import { regroup, requestWith } from './region-message.js';
import type { ReadResponse, RegionRequest, RegionResponse, Regroup, RequestFor } from './region-message.js';
import type { RequesterParts } from './requester-parts.js';
import type { SendOptions } from './send-options.js';

interface Failure {
  readonly reason: unknown;
}

/**
 * One request to the region of its key: locate, choose a replica, send, and retry on failure. A request that succeeds
 * at its first attempt creates no promise and no timer. `#recover` handles every failure.
 *
 * This class holds the call's state and orders its steps. The rules are in `decide`, and `effects.ts` updates the state
 * that calls share.
 */
export class RegionCall<Req extends RegionRequest, Res extends RegionResponse, T> {
  readonly #parts: RequesterParts;
  readonly #command: Command<Req, Res>;
  readonly #request: RequestFor<Req>;
  readonly #options: SendOptions;
  readonly #read: ReadResponse<Res, T>;
  readonly #resolve: (value: T | Regroup) => void;
  readonly #reject: (reason: unknown) => void;
  #region: Region | undefined;
  #selector: ReplicaSelector | undefined;
  #backoffer: Backoffer | undefined;
  #target: Target | undefined;
  #attempt = 0;
  /** The address that the attempt was sent to. The store's address may have changed since. */
  #address = '';
  #startedAt = 0;
  /** Whether an attempt may have been applied without a response. */
  #outcomeUnknown = false;
  /** Whether an attempt before the current one may have been applied without a response. */
  #earlierOutcomeUnknown = false;
  /** Set for reads of values, and for any other request once a response was too large. */
  #values: ValueRequestPlan | undefined;
  /** The current attempt has the short timeout of `failoverMs`. */
  #failsOver = false;
  /** Whether all replicas have exceeded the caller's own attempt timeout. */
  #ignoresShortTimeout = false;
  /** The replica type of the first attempt. See `sourcePrefixOf`. */
  #firstPrefix = leaderPrefix;
  /** The leader watch of the last attempt that had a longer timeout than usual, after earlier timeouts on its store. */
  #watch: LeaderWatch | undefined;
  /** The next attempt's permit, from the start of its admission wait until it is sent. */
  #permit: Permit | undefined;

  constructor(
    parts: RequesterParts,
    command: Command<Req, Res>,
    request: RequestFor<Req>,
    options: SendOptions,
    read: ReadResponse<Res, T>,
    resolve: (value: T | Regroup) => void,
    reject: (reason: unknown) => void,
  ) {
    this.#parts = parts;
    this.#command = command;
    this.#request = request;
    this.#options = options;
    this.#read = read;
    this.#resolve = resolve;
    this.#reject = reject;
    const { items, region } = options;
    this.#values = items === undefined ? undefined : new ValueRequestPlan(items, region !== undefined);
  }

  start(): void {
    const { running, pacer, onRequest } = this.#parts;
    running.calls += 1;
    onRequest?.(this.#command.name);
    // A request for a given region belongs to a call that has already started.
    const turn = this.#options.region === undefined ? pacer.turn(running.calls) : undefined;
    if (turn === undefined) this.#begin();
    else this.#recover(turn.then(() => this.#begin()));
  }

  #begin(): void {
    const { region } = this.#options;
    const { cache, clock } = this.#parts;
    const now = clock.monotonic();
    if (region !== undefined) {
      if (region.valid) this.#send(region, now);
      else this.#end(regroup, undefined);
      return;
    }
    const hit = cachedRegion(cache, this.#options, now);
    if (hit !== undefined) this.#send(hit, now);
    else this.#recover(this.#locate());
  }

  /** Sends the next attempt to a replica of `region`. */
  #send(region: Region, now = this.#parts.clock.monotonic()): void {
    if (region !== this.#region) {
      this.#region = region;
      this.#selector = undefined;
    }
    const target = this.#choose(region, now);
    if (target === undefined) {
      this.#recover(this.#exhausted(region));
      return;
    }
    const pending = this.#selector?.takePending(target.replica.store.id);
    if (pending === undefined) this.#dispatch(region, target, now);
    else this.#recover(this.#sleepPending(region, target, pending));
  }

  /** Sleeps the store's deferred backoff before sending to it again. */
  async #sleepPending(region: Region, target: Target, pending: PendingBackoff): Promise<void> {
    await this.#backoff().backoff(regionBackoffKinds[pending.kind], pending.reason);
    this.#dispatch(region, target, this.#parts.clock.monotonic());
  }

  #dispatch(region: Region, target: Target, now: number): void {
    const { rpc, contexts, options, interceptors, codec, features } = this.#parts;
    const { deadline, signal } = this.#options;
    const rest = deadline - now;
    if (signal?.aborted === true) return this.#fail(signal.reason);
    if (rest <= 0) return this.#fail(this.#deadlineError());
    if (this.#parts.cache.closed) return this.#fail(new ClosedError('client'));
    const isFirst = this.#attempt === 0;
    const { replica, proxy } = target;
    const { address, patience } = (proxy ?? replica).store;
    const wanted = this.#ignoresShortTimeout ? undefined : this.#options.attemptTimeoutMs;
    const waitsLonger = patience.isRaised && wanted === undefined && this.#repeatable && !isReplaceable(target);
    const usual = waitsLonger ? patience.of(options.attemptTimeoutMs) : (wanted ?? options.attemptTimeoutMs);
    const fullTimeout = attemptTimeout(rest, usual, this.#repeatable);
    this.#failsOver =
      isFirst && wanted === undefined && fullTimeout > failoverMs && canFailOver(region, target, this.#options);
    const timeout = this.#failsOver ? failoverMs : fullTimeout;
    // Without a selector, the attempt goes to the leader.
    const isPlain = isFirst && this.#selector === undefined && this.#options.context === undefined;
    const isUsual = isPlain && timeout === contexts.usualMs;
    const context = isUsual ? contexts.usual(region, replica) : this.#contextFor(region, target, timeout);
    const values = this.#values;
    values?.plan(region.valueBytes);
    let request = requestWith(this.#request, context, isFirst, region, values?.count ?? 0);
    const limits = { deadline, signal };
    let held = features.gate(this.#command, request, limits) ?? this.#options.gate?.(this.#command, request, limits);
    if (held === undefined && codec !== undefined) request = codec.mapRequest(this.#command, request);
    held ??= this.#admit(region, target, request);
    // A wait at a gate is not part of the attempt, whose request and timeouts are computed again afterwards.
    if (held !== undefined)
      return this.#recover(held.then(() => this.#dispatch(region, target, this.#parts.clock.monotonic())));
    const permit = this.#permit;
    this.#permit = undefined;
    this.#attempt += 1;
    this.#target = target;
    this.#startedAt = now;
    this.#earlierOutcomeUnknown = this.#outcomeUnknown;
    this.#address = address;
    const forwardTo = proxy === undefined ? undefined : replica.store.address;
    const ends = waitsLonger ? this.#startWatch(region, replica.store.id) : signal;
    const attempt = { deadline, silenceMs: timeout, signal: ends, answer: values?.answer ?? 'small', forwardTo };
    const own = this.#options.interceptors;
    if (interceptors === undefined && own === undefined) {
      rpc.send(address, this.#command, request, attempt, (error, answer) =>
        this.#done(error, answer, mayBeApplied(error, answer)),
      );
      return;
    }
    const traffic = { sent: 0, received: 0 };
    const command = this.#command as Command<unknown, unknown>;
    const to = rpcTarget(region, target, options.zone);
    const call = { target: to, command, request, attempt: this.#attempt, traffic, permit };
    startIntercepted(
      this.#parts,
      call,
      chain(interceptors, own),
      { ...attempt, traffic },
      {
        settled: (error, answer, outcomeUnknown) => this.#done(error, answer as Res, outcomeUnknown),
        abandoned: (why, names, outcomeUnknown) => this.#abandon(why, names, outcomeUnknown),
      },
    );
  }

  /** Requests the next attempt's permit, and returns a promise if the attempt has to wait for it. */
  #admit(region: Region, target: Target, request: Req): Promise<void> | undefined {
    const { admission, options, waits } = this.#parts;
    if (admission === undefined || this.#permit !== undefined) return undefined;
    const command = this.#command as Command<unknown, unknown>;
    const to = rpcTarget(region, target, options.zone);
    this.#permit = admission.admit({ target: to, command, request, attempt: this.#attempt + 1 });
    if (this.#permit?.granted === undefined) return undefined;
    const late = (): Error => deadlineError(`${this.#operation}: waiting for request units`, this.#backoffer);
    return waitForPermit(waits, this.#permit, this.#options, late).then(() => this.#options.onAdmissionWait?.());
  }

  /** Starts watching for a leader change, and returns the signal that cancels the attempt. */
  #startWatch(region: Region, storeId: bigint): AbortSignal {
    const { signal } = this.#options;
    const attempt = { region, storeId, isRetry: this.#attempt > 1, leftFor: this.#watch?.leftFor, signal };
    this.#watch = new LeaderWatch(this.#parts, attempt);
    return this.#watch.signal;
  }

  #contextFor(region: Region, target: Target, timeout: number): kvrpcpb.Context {
    const sourcePrefix = sourcePrefixOf(region, target);
    const retry = this.#attempt > 0;
    if (!retry) this.#firstPrefix = sourcePrefix;
    return this.#parts.contexts.of(region, target.replica, {
      maxExecutionDurationMs: timeout,
      retry,
      replicaRead: target.replicaRead,
      staleRead: target.staleRead === true,
      busyThresholdMs: this.#selector?.busyThresholdMs ?? 0,
      way: retry ? `retry_${this.#firstPrefix}${sourcePrefix}` : sourcePrefix,
      fields: this.#options.context,
    });
  }

  /** Ends the call although interceptors have not settled. */
  #abandon(why: Abandonment, names: readonly string[], outcomeUnknown: boolean): void {
    this.#outcomeUnknown ||= outcomeUnknown;
    this.#reportOutcomeUnknown();
    const hasLeft = this.#watch?.end() === true;
    if (why === 'aborted') {
      if (hasLeft) this.#recover(this.#follow());
      else this.#fail(this.#options.signal?.reason);
      return;
    }
    const error =
      why === 'closed'
        ? new ClosedError('client')
        : deadlineError(`${this.#operation}: waiting for interceptors (${names.join(', ')})`, this.#backoffer);
    this.#fail(error);
  }

  #done(error: unknown, answer: Res | undefined, outcomeUnknown: boolean): void {
    this.#outcomeUnknown ||= outcomeUnknown || (!this.#repeatable && reportsUnknownOutcome(error, answer));
    const region = this.#region;
    const target = this.#target;
    if (region === undefined || target === undefined) return;
    if (this.#options.replicaRead === 'preferLeader') {
      target.replica.store.health.record(this.#parts.clock.monotonic() - this.#startedAt);
    }
    if (this.#watch?.end() === true && error !== undefined) {
      this.#reportOutcomeUnknown();
      this.#recover(this.#follow());
      return;
    }
    if (error !== undefined || answer === undefined) {
      this.#recover(this.#afterFailure(region, target, error ?? new BodyMissingError(this.#command.name)));
      return;
    }
    learnFromLatency(this.#parts, target, this.#startedAt);
    const { codec } = this.#parts;
    let result: T;
    try {
      const response = codec === undefined ? answer : codec.mapResponse(this.#command, answer);
      if (response.regionError !== undefined) {
        this.#recover(this.#afterRegionError(region, target, response.regionError));
        return;
      }
      learnFromResponse(this.#parts.cache, region, target, this.#options.items === undefined ? undefined : response);
      this.#outcomeUnknown = this.#earlierOutcomeUnknown && !settlesEarlierAttempts(response);
      result = this.#read(response, region, this.#values?.count ?? 0);
    } catch (failure) {
      this.#fail(redacted(failure, this.#parts.options.redactKeys));
      return;
    }
    this.#end(result, undefined);
  }

  /** Completes the call. This is its only exit. */
  #end(result: T | Regroup | undefined, failure: Failure | undefined): void {
    this.#parts.running.calls -= 1;
    this.#permit?.cancel();
    if (this.#attempt > 1) this.#parts.onRetried?.(this.#attempt - 1);
    if (this.#options.staleRead === true) this.#parts.onStaleRead?.(this.#attempt === 1 && failure === undefined);
    if (failure === undefined) this.#resolve(result as T | Regroup);
    else this.#reject(failure.reason);
  }

  /** Fails the call. Only this method decides whether the failure is an `UndeterminedError`. */
  #fail(reason: unknown): void {
    this.#reportOutcomeUnknown();
    const mustKnow = this.#options.decisive === true || !this.#repeatable;
    const open = this.#outcomeUnknown && mustKnow && !(reason instanceof UndeterminedError);
    this.#end(undefined, { reason: open ? new UndeterminedError(this.#operation, { cause: reason }) : reason });
  }

  /** Whether the caller prefers trying another replica to waiting for this one. */
  get #hasShortTimeout(): boolean {
    const { attemptTimeoutMs = longestAttemptMs } = this.#options;
    return attemptTimeoutMs < longestAttemptMs && !this.#ignoresShortTimeout && this.#command.access === 'read';
  }

  get #repeatable(): boolean {
    return this.#options.repeatable !== false;
  }

  #choose(region: Region, now: number): Target | undefined {
    if (this.#selector !== undefined) return this.#selector.next(now);
    const leader = leaderTarget(region, this.#options);
    if (leader !== undefined) return leader;
    this.#selector = newSelector(this.#parts, region, this.#command.access, this.#options);
    return this.#selector.next(now);
  }

  /**
   * Returns the selector of the current region. If the attempt on `target` was made without a selector, it creates the
   * selector and counts that attempt.
   */
  #selectorFor(region: Region, target: Target): ReplicaSelector {
    if (this.#selector === undefined) {
      this.#selector = newSelector(this.#parts, region, this.#command.access, this.#options);
      this.#selector.countAttempt(target.index);
    }
    return this.#selector;
  }

  /**
   * Runs the asynchronous part of a call, such as a lookup or a retry. If `work` rejects, the call fails with that
   * error.
   */
  #recover(work: Promise<void>): void {
    work.catch((error: unknown) => this.#fail(error));
  }

  async #locate(): Promise<void> {
    const { key } = this.#options;
    if (key !== undefined) this.#send(await lookedUpRegion(this.#parts.cache, this.#options, key, this.#lookup()));
  }

  #lookup(): LocateOptions {
    const { deadline, signal } = this.#options;
    return { deadline, signal, retry: async (reason) => this.#backoff().backoff(backoffKinds.pdRpc, reason) };
  }

  /**
   * Retries on the new leader's store. A batch whose region is unchanged is retried within this call instead of being
   * regrouped, because a new call would not know which leader this call has found (`leftFor`).
   */
  async #follow(): Promise<void> {
    const { region: given } = this.#options;
    if (given === undefined) return this.#handUp();
    const region = await this.#parts.cache.locateKey(given.startKey, this.#lookup());
    if (sameVerId(region, given)) this.#send(region);
    else await this.#handUp();
  }

  /** Ends work on this region: looks the key up again, or leaves the regrouping to the caller. */
  async #handUp(): Promise<void> {
    this.#region = undefined;
    this.#selector = undefined;
    if (this.#options.region !== undefined) this.#end(regroup, undefined);
    else await this.#locate();
  }

  async #exhausted(region: Region): Promise<void> {
    if (this.#selector?.exhaustionInvalidates === false) this.#ignoresShortTimeout = true;
    await backOffExhausted(this.#parts, region, this.#selector, this.#backoff());
    await this.#handUp();
  }

  #reportOutcomeUnknown(): void {
    if (this.#outcomeUnknown) (this.#options.onOutcomeUnknown ?? this.#options.onUnheard)?.();
  }

  async #afterRegionError(region: Region, target: Target, error: errorpb.Error): Promise<void> {
    this.#reportOutcomeUnknown();
    const selector = this.#selectorFor(region, target);
    selector.spent(target.index, this.#parts.clock.monotonic() - this.#startedAt);
    const met = { region, target, selector, error, address: this.#address };
    const caller = { repeatable: this.#repeatable, shortTimeout: this.#hasShortTimeout || this.#failsOver };
    const { action, backoff, reason } = await handleRegionError(this.#parts, { ...met, ...caller }, this.#options);
    if (action === 'fail' || (this.#outcomeUnknown && !this.#repeatable)) throw reason;
    if (backoff !== undefined) await this.#backoff().backoff(backoff, reason);
    if (action === 'handUp') await this.#handUp();
    else this.#send(region);
  }

  async #afterFailure(region: Region, target: Target, error: unknown): Promise<void> {
    this.#reportOutcomeUnknown();
    const { deadline, signal } = this.#options;
    const { clock, cache, options } = this.#parts;
    if (signal?.aborted === true) throw signal.reason;
    if (!(error instanceof RpcError)) throw error;
    if (error.tooLarge && this.#repeatable) {
      this.#afterTooLarge(region, error);
      return;
    }
    const { store } = target.proxy ?? target.replica;
    const now = clock.monotonic();
    const verdict = sendVerdict(error, {
      repeatable: this.#repeatable,
      storeResponds: store.answeredSentAt >= this.#startedAt,
      waitedMs: now - this.#startedAt,
      callerGaveUp: now >= deadline || this.#hasShortTimeout,
    });
    if (verdict.timedOut && this.#failsOver) {
      // The probe keeps later reads away from a store that is down. This read does not wait for it.
      void cache.stores.probeAfterFailure(store, Infinity, options.forwarding && target.index === region.leader);
      this.#selectorFor(region, target).flag(target.index, 'deadline');
      this.#send(region);
      return;
    }
    if (verdict.action === 'undetermined') throw error;
    if (verdict.action === 'fail') throw serverError(this.#command.name, error);
    learnFromFailure(this.#parts, target, error, verdict, now - this.#startedAt);
    if (now >= deadline) throw this.#deadlineError(error);
    const selector = this.#selectorFor(region, target);
    selector.spent(target.index, now - this.#startedAt);
    if (verdict.timedOut && this.#hasShortTimeout) {
      selector.flag(target.index, 'deadline');
      this.#send(region);
      return;
    }
    const canForward = options.forwarding && target.proxy === undefined && target.index === region.leader;
    await cache.stores.probeAfterFailure(store, deadline, canForward && region.replicas.length > 1);
    signal?.throwIfAborted();
    await this.#backoff().backoff(backoffKinds.tikvRpc, error);
    if (region.valid) this.#send(region);
    else await this.#handUp();
  }

  /** Retries with fewer values or on the other connection. Throws when neither can help. */
  #afterTooLarge(region: Region, error: RpcError): void {
    this.#values ??= ValueRequestPlan.indivisible();
    const valueBytes = this.#values.refused(region.valueBytes);
    if (valueBytes === 'never') throw tooLargeError(this.#command.name, error);
    if (valueBytes !== 'elsewhere') region.valueBytes = valueBytes;
    if (valueBytes !== 'elsewhere' && this.#options.region !== undefined) this.#end(regroup, undefined);
    else this.#send(region);
  }

  get #operation(): string {
    return this.#options.operation ?? this.#command.name;
  }

  #backoff(): Backoffer {
    if (this.#backoffer === undefined) {
      const { backoffer, deadline, signal } = this.#options;
      this.#backoffer = backoffer?.() ?? newBackoffer(this.#parts, deadline, signal, this.#operation);
    }
    return this.#backoffer;
  }

  #deadlineError(reason?: Error): DeadlineExceededError {
    const last = reason === undefined ? undefined : { reason, now: this.#parts.clock.now() };
    return deadlineError(this.#operation, this.#backoffer, last);
  }
}
