import { backoffBudgets } from '@tikv-client/backoff';
import { equalBytes } from '@tikv-client/codec';
import { commands } from '@tikv-client/kvproto';
import type { Timer } from '@tikv-client/runtime';
import { followSignals } from '@tikv-client/runtime';
import { txnHeartBeatRequest } from '../request/txn-heart-beat.js';
import { keyErrorOf } from '../request/key-error.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { LockComponents } from './components.js';

/**
 * Heartbeats per TTL. A short TTL unblocks other transactions soon after a process is killed. Several heartbeats per
 * TTL let a live process miss some: it may be silent for three quarters of the TTL.
 */
const beatsPerTtl = 4;

/** Heartbeats stop after this many consecutive failures (as in client-go). */
const maxFailures = 10;

/** The state of the heartbeats for one lock. */
interface Beating {
  readonly primary: Uint8Array;
  /** The TTL that each heartbeat grants, in milliseconds. */
  readonly ttlMs: number;
  /** Cancels the heartbeat in flight. It is created lazily, because most transactions end before their first one. */
  abort: AbortController | undefined;
  timer: Timer | undefined;
  /** Consecutive failures. */
  failures: number;
  readonly large: LargeTransaction | undefined;
}

/** A pipelined transaction, whose locks are in the stores long before it commits. */
export interface LargeTransaction {
  /** Called when a store reports that the primary lock is gone, or when too many consecutive heartbeats have failed. */
  readonly onLost: (error: Error) => void;
  /** Called with a timestamp that the commit will exceed. Readers at or below it can ignore the transaction's locks. */
  readonly onBeat: (minCommitTs: bigint) => void;
}

/**
 * Keeps a transaction's primary lock alive by extending its TTL. It stops when the lock is gone, the transaction is too
 * old, or too many consecutive heartbeats fail.
 */
export class Heartbeat {
  readonly #components: LockComponents;
  readonly #core: TransactionCore;
  #beating: Beating | undefined;

  constructor(components: LockComponents, core: TransactionCore) {
    this.#components = components;
    this.#core = core;
  }

  /**
   * Starts sending heartbeats for this lock, unless they are already running. The TTL defaults to `managedLockTtlMs`.
   */
  start(
    primary: Uint8Array,
    { large, ttlMs }: { readonly large?: LargeTransaction; readonly ttlMs?: number } = {},
  ): void {
    const { background, settings } = this.#components;
    if (this.#beating !== undefined || background.closed) return;
    const grantedMs = ttlMs ?? settings.managedLockTtlMs;
    this.#beating = { primary, ttlMs: grantedMs, abort: undefined, timer: undefined, failures: 0, large };
    background.heartbeats.add(this);
    this.#schedule(this.#beating);
  }

  /** Switches the heartbeats to this primary lock. */
  beatFor(primary: Uint8Array): void {
    if (this.#beating !== undefined && !equalBytes(this.#beating.primary, primary)) this.stop();
    this.start(primary);
  }

  /** Stops the heartbeats, and cancels the one in flight. */
  stop(): void {
    this.#components.background.heartbeats.delete(this);
    this.#beating?.timer?.cancel();
    this.#beating?.abort?.abort(new Error('the heartbeat was stopped'));
    this.#beating = undefined;
  }

  #schedule(beating: Beating): void {
    const { clock, background, logger } = this.#components;
    beating.timer = clock.setTimer(beating.ttlMs / beatsPerTtl, () => {
      if (background.tryStart('heartbeat', async (closing) => this.#beat(beating, closing))) return;
      logger.warn('heartbeat not started: too many background tasks (txn.maxBackgroundTasks)', {
        startTs: this.#core.startTs,
      });
      this.#schedule(beating);
    });
    beating.timer.unref();
  }

  async #beat(beating: Beating, closing: AbortSignal): Promise<void> {
    const { logger, settings } = this.#components;
    const { startTs, ageMs } = this.#core;
    if (ageMs > settings.maxTxnAgeMs) {
      logger.warn('transaction is older than txn.maxTxnAgeMs: its locks will expire', { startTs, ageMs });
      this.stop();
      return;
    }
    beating.abort ??= new AbortController();
    const either = followSignals(beating.abort.signal, closing);
    try {
      const minCommitTs = await this.#minCommitTs(beating, either.signal);
      const error = await this.#send(beating, minCommitTs, either.signal);
      beating.failures = 0;
      if (error !== undefined) {
        logger.warn('the primary lock of a transaction is gone', { startTs, error });
        this.stop();
        beating.large?.onLost(error);
      } else if (minCommitTs > 0n) beating.large?.onBeat(minCommitTs);
    } catch (error) {
      if (either.signal.aborted) return;
      beating.failures += 1;
      logger.warn('heartbeat failed', { startTs, failures: beating.failures, error });
      if (beating.failures >= maxFailures) {
        this.stop();
        beating.large?.onLost(error as Error);
      }
    } finally {
      either.release();
    }
    // The heartbeats may have been stopped while this one was in flight.
    if (this.#beating === beating) this.#schedule(beating);
  }

  /**
   * The `min_commit_ts` to send. 0n leaves it unchanged. Only an active pipelined transaction raises it, because a
   * transaction that is committing must still be able to use its commit timestamp.
   */
  async #minCommitTs({ large, ttlMs }: Beating, signal: AbortSignal): Promise<bigint> {
    if (large === undefined || this.#core.state.kind !== 'active') return 0n;
    const { timestamps, clock } = this.#components;
    return timestamps.within(ttlMs / beatsPerTtl, { deadline: clock.monotonic() + ttlMs, signal });
  }

  /** Sends one heartbeat. Resolves to the store's key error, or `undefined` if the lock was extended. */
  async #send({ primary, ttlMs }: Beating, minCommitTs: bigint, signal: AbortSignal): Promise<Error | undefined> {
    const { requester, clock, settings } = this.#components;
    const limits = { deadline: clock.monotonic() + ttlMs, signal };
    const core = this.#core;
    return requester.send(
      commands.KvTxnHeartBeat,
      // Built for each attempt, so that the new TTL counts from now.
      () => txnHeartBeatRequest(primary, core.startTs, Math.floor(core.ageMs) + ttlMs, minCommitTs),
      {
        ...limits,
        key: primary,
        operation: 'heartbeat',
        backoffer: lazyBackoffer(this.#components, backoffBudgets.txnHeartBeat, limits),
      },
      ({ error }) => (error === undefined ? undefined : keyErrorOf(error, settings.redactKeys)),
    );
  }
}
