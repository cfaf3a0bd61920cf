import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { SqlResult, SqlServer } from '../sql/connection.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';

/** The result or error of a statement, as a value. */
export type StepOutcome =
  | { readonly ok: true; readonly result: SqlResult }
  | { readonly ok: false; readonly error: unknown };

/** A statement that has been started and may still be running. */
export interface Step {
  /** The name of the session that runs it. */
  readonly session: string;
  /** The SQL text. */
  readonly statement: string;
  /**
   * Resolves to `true` as soon as the statement waits for a lock, or to `false` when it finishes. If TiDB ends a wait
   * with a lock wait timeout before its lock views have listed it, the first call still resolves to `true`.
   */
  blocked(): Promise<boolean>;
  /**
   * Like `blocked`, but resolves to the lock wait, or to undefined when the statement finishes. A statement that is
   * queued behind a blocked statement of its session reports the earlier statement's wait.
   */
  waitsFor(): Promise<LockWait | undefined>;
  /** Resolves to the result. Rejects as `Session.query` does. */
  result(): Promise<SqlResult>;
  /** Resolves to the result or the error. It never rejects. */
  outcome(): Promise<StepOutcome>;
  /** Whether the statement has finished. */
  readonly ended: boolean;
}

export interface StepParts {
  readonly session: string;
  readonly statement: string;
  readonly server: SqlServer;
  readonly clock: Clock;
  readonly quietMs: number | undefined;
  readonly before: Step | undefined;
  readonly serverId: () => number;
  readonly send: () => Promise<SqlResult>;
  readonly onWait: (wait: LockWait) => void;
}

/**
 * Most statements finish within this time. Only slower ones justify a query of the server's lock views (its system
 * tables of lock waits).
 */
const promptMs = 5;
/** The time after which a pending statement counts as blocked if the lock views cannot show its wait. */
const quietWithoutViewsMs = 250;
/**
 * The same for TiDB's readable views, which miss some waits. It is longer, because there an unlisted statement is more
 * often slow than blocked.
 */
const quietOnTidbMs = 5_000;
const lockWaitTimeout = 1205;

export class SessionStep implements Step {
  readonly session: string;
  readonly statement: string;
  readonly #parts: StepParts;
  readonly #outcome: Promise<StepOutcome>;
  #ended = false;
  #waited = false;
  /** Whether the statement has counted as blocked although no lock view listed it. */
  #isUnlisted = false;

  constructor(parts: StepParts) {
    this.session = parts.session;
    this.statement = parts.statement;
    this.#parts = parts;
    this.#outcome = this.#run();
  }

  get ended(): boolean {
    return this.#ended;
  }

  async blocked(): Promise<boolean> {
    return (await this.waitsFor()) !== undefined;
  }

  async waitsFor(): Promise<LockWait | undefined> {
    const inFront = await this.#parts.before?.waitsFor();
    if (inFront !== undefined) return inFront;
    const wait = (await this.#ownWait()) ?? (await this.#missedWait());
    if (wait !== undefined && !this.#waited) this.#parts.onWait(wait);
    this.#waited ||= wait !== undefined;
    return wait;
  }

  async result(): Promise<SqlResult> {
    const outcome = await this.#outcome;
    if (!outcome.ok) throw outcome.error;
    return outcome.result;
  }

  outcome(): Promise<StepOutcome> {
    return this.#outcome;
  }

  async #run(): Promise<StepOutcome> {
    await this.#parts.before?.outcome();
    try {
      return { ok: true, result: await this.#parts.send() };
    } catch (error) {
      return { ok: false, error };
    } finally {
      this.#ended = true;
    }
  }

  async #ownWait(): Promise<LockWait | undefined> {
    const { clock, serverId, statement } = this.#parts;
    const since = clock.monotonic();
    if (await this.#endsWithin(promptMs)) return undefined;
    // A slow poll gets time to name the blocker, but must not hold up the fallback indefinitely.
    const pollsEnd = since + Math.max(this.#quietMs(true), quietOnTidbMs);
    let hasViews = false;
    for (;;) {
      const waits = await this.#poll(pollsEnd);
      if (this.#ended) return undefined;
      const own = waits?.find(({ waiter }) => waiter === serverId());
      if (own !== undefined) return own;
      hasViews ||= waits !== undefined;
      const leftMs = since + this.#quietMs(hasViews) - clock.monotonic();
      if (leftMs <= 0) {
        this.#isUnlisted = true;
        return { waiter: serverId(), blockers: [], kind: 'unknown', statement };
      }
      if (await this.#endsWithin(hasViews ? Math.min(leftMs, promptMs) : leftMs)) return undefined;
    }
  }

  /**
   * The wait of a finished statement that no poll saw. Unistore lists a wait only after a second, which is also the
   * shortest lock wait timeout. TiDB's error proves the wait, unlike MariaDB's, which NOWAIT returns too.
   */
  async #missedWait(): Promise<LockWait | undefined> {
    const { server, serverId, statement } = this.#parts;
    const outcome = await this.#outcome;
    const timedOut = !outcome.ok && outcome.error instanceof SqlError && outcome.error.errno === lockWaitTimeout;
    if (!timedOut || this.#waited || server.product !== 'tidb') return undefined;
    return { waiter: serverId(), blockers: [], kind: 'row', statement };
  }

  /** Returns undefined if the lock views cannot be read by the deadline, or the statement ends first. */
  #poll(deadline: number): Promise<readonly LockWait[] | undefined> {
    const { server, clock } = this.#parts;
    const waits = Promise.race([server.lockWaits(), this.#outcome.then(() => undefined)]);
    // If the server is down, the statement itself reports the error.
    return waitWithin(waits, clock, { deadline }, () => new Error()).catch(() => undefined);
  }

  #quietMs(hasViews: boolean): number {
    const { quietMs, server } = this.#parts;
    if (quietMs !== undefined) return quietMs;
    // The views of MySQL and MariaDB are reliable: a statement that they do not list is merely slow.
    if (hasViews && server.product !== 'tidb') return Infinity;
    return hasViews && !this.#isUnlisted ? quietOnTidbMs : quietWithoutViewsMs;
  }

  #endsWithin(ms: number): Promise<boolean> {
    const { clock } = this.#parts;
    const late = new Error();
    const ended = this.#outcome.then(() => true);
    return waitWithin(ended, clock, { deadline: deadlineAfter(clock, ms) }, () => late).catch(() => false);
  }
}
