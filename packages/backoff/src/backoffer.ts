import {
  ClusterMismatchError,
  DeadlineExceededError,
  InterruptedError,
  RetriesExhaustedError,
} from '@tikv-client/errors';
import type { FailedAttempt } from '@tikv-client/errors';
import type { Clock, Random } from '@tikv-client/runtime';
import { followSignals, systemClock, systemRandom } from '@tikv-client/runtime';
import { BackoffAccount } from './account.js';
import { afterSleep, nextSleepMs, startOfCurve } from './curve.js';
import type { CurveState } from './curve.js';
import type { BackoffKind } from './kinds.js';

const maxInt32 = 2 ** 31 - 1;

/** Options of a `Backoffer`. */
export interface BackofferOptions {
  /** Total sleep budget in milliseconds, before `weight` is applied. 0 or less means no limit. */
  readonly maxSleepMs: number;
  /** Whether `weight` applies to `maxSleepMs`. @default true */
  readonly weighted?: boolean | undefined;
  /** The multiplier of `maxSleepMs`. It is ignored if the product would overflow 32 bits. @default 2 */
  readonly weight?: number | undefined;
  /** The base of the kind `txnLockFast`, in milliseconds. @default 10 */
  readonly lockFastMs?: number | undefined;
  /**
   * A kill flag that is read after each sleep. Any value but 0 fails the operation with `InterruptedError`.
   * @default never
   */
  readonly killed?: (() => number) | undefined;
}

/** The clock, randomness and limits that a `Backoffer` works with. */
export interface BackofferDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Cancels a sleep, and with it the operation. */
  readonly signal?: AbortSignal | undefined;
  /** A second cancellation signal, which outlives the operation, such as the signal that the client is closing. */
  readonly closing?: AbortSignal | undefined;
  /** Absolute deadline of the user's call, on `clock.monotonic()`'s scale. @default Infinity */
  readonly deadline?: number | undefined;
  /** Name of the operation in a timeout error, such as `raw get`. @default 'backoff' and the kind */
  readonly operation?: string | undefined;
  /** Called after each sleep, for metrics and execution details. Forks and clones inherit it. */
  readonly onSleep?: ((kind: BackoffKind, sleptMs: number, reason: Error) => void) | undefined;
}

/**
 * Paces the retries of one operation. Each failure causes a sleep on the backoff curve (the sequence of growing delays)
 * of its kind, until the budget, the deadline or the caller's signal ends the operation. Use one backoffer per call,
 * and `fork` for the call's parallel parts.
 */
export class Backoffer {
  /** The sleep budget in milliseconds, after `weight` is applied. */
  maxSleepMs: number;
  /** A signal that aborts when the operation, or this fork of it, is cancelled. */
  readonly signal: AbortSignal | undefined;
  /** The absolute deadline, on the clock's monotonic scale. */
  readonly deadline: number;
  readonly #options: BackofferOptions;
  readonly #deps: Partial<BackofferDeps>;
  readonly #curves = new Map<string, CurveState>();
  #account = new BackoffAccount();
  #parent: Backoffer | undefined;
  #controller: AbortController | undefined;
  #noop = false;

  /** The clock and the random source default to the system's. */
  constructor(options: BackofferOptions, deps: Partial<BackofferDeps> = {}) {
    this.#options = options;
    this.#deps = deps;
    this.signal = deps.signal;
    this.deadline = deps.deadline ?? Infinity;
    this.maxSleepMs = weighted(options.maxSleepMs, options);
  }

  /** A backoffer that never sleeps: every `backoff` throws the caller's reason. */
  static noop(deps: Partial<BackofferDeps> = {}): Backoffer {
    const backoffer = new Backoffer({ maxSleepMs: 0 }, deps);
    backoffer.#noop = true;
    return backoffer;
  }

  /**
   * Sleeps on the curve of `kind`, and records `reason`. It throws the first of these that applies:
   *
   * 1. A `ClusterMismatchError` that is, or caused, the reason.
   * 2. `signal.reason`, if the signal is aborted.
   * 3. The reason itself, in a no-op backoffer.
   * 4. `RetriesExhaustedError` if the budget is spent, or the reason itself if `longestSleepKind` is undefined.
   * 5. `DeadlineExceededError`, without sleeping, if the sleep would reach the deadline.
   * 6. `signal.reason`, if the signal is aborted during the sleep, which is then not charged.
   * 7. `InterruptedError`, after the sleep.
   */
  backoff(kind: BackoffKind, reason: Error): Promise<void> {
    return this.backoffWithMax(kind, Infinity, reason);
  }

  /** Like `backoff`, but sleeps and charges at most `maxMs`. A negative value means no limit. */
  async backoffWithMax(kind: BackoffKind, maxMs: number, reason: Error): Promise<void> {
    throwIfFatal(reason);
    const { closing } = this.#deps;
    this.signal?.throwIfAborted();
    closing?.throwIfAborted();
    if (this.#noop) throw reason;
    const { clock = systemClock, random = systemRandom, onSleep } = this.#deps;
    const account = this.#account;
    if (account.isSpent(kind, this.maxSleepMs)) throw this.#exhausted(reason);
    account.record(kind, reason, clock.now());

    const shape = kind.usesLockFastBase === true ? { ...kind, baseMs: this.#options.lockFastMs ?? 10 } : kind;
    const state = this.#curves.get(kind.name) ?? startOfCurve(shape);
    const sampledMs = nextSleepMs(shape, state, random);
    const sleepMs = maxMs >= 0 ? Math.min(sampledMs, maxMs) : sampledMs;
    if (clock.monotonic() + sleepMs >= this.deadline)
      throw this.deadlineError(this.#deps.operation ?? `backoff ${kind.name}`);
    await this.#sleep(sleepMs);

    this.#curves.set(kind.name, afterSleep(state, sampledMs));
    account.charge(kind, sleepMs);
    onSleep?.(kind, sleepMs, reason);
    this.checkKilled();
  }

  async #sleep(ms: number): Promise<void> {
    const { clock = systemClock, closing } = this.#deps;
    if (closing === undefined || this.signal === undefined) return clock.sleep(ms, this.signal ?? closing);
    const { signal, release } = followSignals(this.signal, closing);
    try {
      return await clock.sleep(ms, signal);
    } finally {
      release();
    }
  }

  /** Throws `InterruptedError` if the kill flag is set. */
  checkKilled(): void {
    const killSignal = this.#options.killed?.() ?? 0;
    if (killSignal !== 0) throw new InterruptedError(killSignal);
  }

  /** The error for a call whose deadline has passed, with the last reasons of this backoffer. */
  deadlineError(what: string): DeadlineExceededError {
    return new DeadlineExceededError({ what, attempts: this.#account.attempts() });
  }

  /** Creates a copy with the same signal and totals, whose curves restart. */
  clone(): Backoffer {
    const clone = this.#copy(this.#deps);
    clone.#parent = this.#parent;
    return clone;
  }

  /**
   * Creates a child for one part of the operation. It starts with the same totals and with restarted curves. It can be
   * cancelled on its own, and is also cancelled with this backoffer.
   */
  fork(): Backoffer {
    const controller = new AbortController();
    const { signal } = followSignals(this.signal, controller.signal);
    const fork = this.#copy({ ...this.#deps, signal });
    fork.#parent = this;
    fork.#controller = controller;
    return fork;
  }

  /** Cancels a fork and its descendants. It has no effect on a backoffer that is not a fork. */
  cancel(reason?: unknown): void {
    this.#controller?.abort(reason);
  }

  /**
   * Replaces this backoffer's totals with those of a fork, so that parallel parts cost the time of one part instead of
   * their sum. Does nothing unless `child` descends from this backoffer. Kinds that only the child used count against
   * the budget, but are never the reason of a `RetriesExhaustedError`.
   */
  updateUsingForked(child: Backoffer): void {
    for (let ancestor = child.#parent; ancestor !== undefined; ancestor = ancestor.#parent) {
      if (ancestor !== this) continue;
      this.#account.take(child.#account);
      return;
    }
  }

  /** Restarts the curves and totals, and keeps the history of failures. */
  reset(): void {
    this.#curves.clear();
    this.#account.reset();
  }

  /** Like `reset`, and sets a new budget, to which `weight` is applied. */
  resetMaxSleep(maxSleepMs: number): void {
    this.reset();
    this.maxSleepMs = weighted(maxSleepMs, this.#options);
  }

  /** Total sleep, in milliseconds. */
  get totalSleepMs(): number {
    return this.#account.totalMs;
  }

  /** The sleep that is excluded from the budget, in milliseconds. */
  get excludedSleepMs(): number {
    return this.#account.excludedMs;
  }

  /** The number of failures so far. */
  get failures(): number {
    return this.#account.recorded;
  }

  /** The last three failures, oldest first. */
  latestAttempts(): readonly FailedAttempt[] {
    return this.#account.attempts();
  }

  /** Names of the kinds used, in the order of first use, this backoffer's first and then its ancestors'. */
  kindsUsed(): string[] {
    const own = [...this.#account.kinds.keys()];
    return this.#parent === undefined ? own : [...own, ...this.#parent.kindsUsed()];
  }

  /** Sleeps per kind name. */
  backoffTimes(): Readonly<Record<string, number>> {
    return this.#account.times();
  }

  /** Milliseconds slept per kind name. */
  backoffSleepMs(): Readonly<Record<string, number>> {
    return this.#account.sleptMs();
  }

  /** The kind that slept longest and counts against the budget. */
  longestSleepKind(): BackoffKind | undefined {
    return this.#account.longest();
  }

  /** Returns a suffix for messages, such as ` backoff(12ms regionMiss,tikvRPC)`, or `''` before the first sleep. */
  toString(): string {
    if (this.totalSleepMs === 0) return '';
    return ` backoff(${this.totalSleepMs}ms ${[...this.#account.kinds.keys()].join(',')})`;
  }

  #copy(deps: Partial<BackofferDeps>): Backoffer {
    const copy = new Backoffer(this.#options, deps);
    copy.maxSleepMs = this.maxSleepMs;
    copy.#account = this.#account.copy();
    copy.#noop = this.#noop;
    return copy;
  }

  #exhausted(reason: Error): Error {
    const blamed = this.#account.longest();
    if (blamed === undefined) return reason;
    return new RetriesExhaustedError(
      {
        reason: blamed.reason,
        attempts: this.#account.attempts(),
        sleptMs: this.#account.totalMs,
        times: this.#account.times(),
      },
      { cause: reason },
    );
  }
}

/** Applies the weight. A budget of 0 or less is unlimited, and stays unchanged. */
function weighted(maxSleepMs: number, options: BackofferOptions): number {
  const weight = options.weighted === false ? 1 : (options.weight ?? 2);
  return maxSleepMs > 0 && Math.floor(maxInt32 / weight) >= maxSleepMs ? maxSleepMs * weight : maxSleepMs;
}

/** A cluster ID mismatch is never retried, because a write to the wrong cluster cannot be undone. */
function throwIfFatal(reason: Error): void {
  for (let error: unknown = reason; error instanceof Error; error = error.cause) {
    if (error instanceof ClusterMismatchError) throw error;
    if (error.message.includes('mismatch cluster id')) throw reason;
  }
}
