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
 * Beats in the life of a lock. A short life lets others go on soon after a process was killed, many beats let a live one miss some:
 * three quarters of the life may pass without one.
 */
const beatsPerLife = 4;

/** So many failures in a row mean that the lock is not kept alive any more (client-go). */
const maxFailures = 10;

/** The lock that is kept alive, and how that goes. */
interface Beating {
  readonly primary: Uint8Array;
  /** Gets so long to live with each beat, ms. */
  readonly lifeMs: number;
  /** Ends the beat under way: most transactions end before their first one. */
  abort: AbortController | undefined;
  timer: Timer | undefined;
  /** In a row. */
  failures: number;
  readonly large: LargeTransaction | undefined;
}

/** A transaction whose locks are in the stores long before it commits. */
export interface LargeTransaction {
  /** Called when a store reports that the primary lock is gone. */
  readonly onLost: (error: Error) => void;
  /** Called with a timestamp that the commit will exceed. Readers at or below it can ignore the transaction's locks. */
  readonly onBeat: (minCommitTs: bigint) => void;
}

/**
 * Keeps a transaction's primary lock alive by extending its TTL. It stops when the lock is gone or the transaction is
 * too old.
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
    { large, lifeMs }: { readonly large?: LargeTransaction; readonly lifeMs?: number } = {},
  ): void {
    const { background, settings } = this.#components;
    if (this.#beating !== undefined || background.closed) return;
    const life = lifeMs ?? settings.managedLockTtlMs;
    this.#beating = { primary, lifeMs: life, abort: undefined, timer: undefined, failures: 0, large };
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
    beating.timer = clock.setTimer(beating.lifeMs / beatsPerLife, () => {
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
    // It may have been stopped meanwhile.
    if (this.#beating === beating) this.#schedule(beating);
  }

  /** 0n: it may commit at any time after its start. Once it commits, its own timestamp counts. */
  async #minCommitTs({ large, lifeMs }: Beating, signal: AbortSignal): Promise<bigint> {
    if (large === undefined || this.#core.state.kind !== 'active') return 0n;
    const { timestamps, clock } = this.#components;
    return timestamps.within(lifeMs / beatsPerLife, { deadline: clock.monotonic() + lifeMs, signal });
  }

  /** What the store has against it; undefined when the lock lives on. */
  async #send({ primary, lifeMs }: Beating, minCommitTs: bigint, signal: AbortSignal): Promise<Error | undefined> {
    const { requester, clock, settings } = this.#components;
    const limits = { deadline: clock.monotonic() + lifeMs, signal };
    const core = this.#core;
    return requester.send(
      commands.KvTxnHeartBeat,
      // Made for each attempt: the new life counts from now.
      () => txnHeartBeatRequest(primary, core.startTs, Math.floor(core.ageMs) + lifeMs, minCommitTs),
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
