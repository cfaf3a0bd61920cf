import type { Clock } from '@tikv-client/runtime';
import type { SqlProduct } from '../capabilities.js';
import type { SqlConnection, SqlResult } from '../connection.js';
import type { LockWait } from '../lock-wait.js';
import { SqlError } from '../sql-error.js';
import type { ConnectionIds } from './connection-ids.js';
import { lockViewsOf, readLockWaits } from './lock-views.js';
import { metadataBlockers, metadataLocksQuery } from './metadata-locks.js';
import { blockedJobsQuery, isDdl, readTidbWaits, runningQuery } from './tidb-waits.js';

/**
 * The pause between polls. InnoDB serves its lock views (`innodb_trx` and related tables) from a cache, which it
 * refreshes only when no client has read it for 100 ms.
 */
const viewRestMs = 110;
/**
 * Two processes that poll in alternation would keep InnoDB's cache stale forever. After this many polls in a row, a
 * process therefore polls only at multiples of `sharedTickMs` on the wall clock. All processes then pause at the same
 * time, which lets the cache refresh.
 */
const eagerPolls = 10;
const sharedTickMs = 250;
const noSuchTable = 1146;

export interface LockMonitorParts {
  readonly product: SqlProduct;
  readonly version: string;
  readonly clock: Clock;
  readonly ids: ConnectionIds;
  /** A connection that never waits for a lock. */
  readonly connection: () => Promise<SqlConnection>;
}

/** Reads the lock waits between sessions from a server's views. */
export class LockMonitor {
  readonly #parts: LockMonitorParts;
  #polledAt = -Infinity;
  #pollsInARow = 0;
  /** The poll that has not started yet. */
  #next: Promise<readonly LockWait[]> | undefined;
  /** Resolves when the latest poll has ended. */
  #idle: Promise<unknown> = Promise.resolve();

  constructor(parts: LockMonitorParts) {
    this.#parts = parts;
  }

  /**
   * Returns the current lock waits. Rejects if the row lock views cannot be read.
   *
   * At most one poll is in flight, however slow the server is. Its result may be older than this call, so callers share
   * the poll after it.
   */
  waits(): Promise<readonly LockWait[]> {
    if (this.#next === undefined) {
      this.#next = this.#idle.then(() => this.#poll());
      this.#idle = this.#next.catch(() => {});
    }
    return this.#next;
  }

  async #poll(): Promise<readonly LockWait[]> {
    const { product, version, clock, ids } = this.#parts;
    try {
      await clock.sleep(this.#restMs());
    } finally {
      this.#next = undefined;
    }
    const connection = await this.#parts.connection();
    const { engine, states } = lockViewsOf(product, version);
    const { rows } = await connection.query(engine);
    this.#polledAt = clock.monotonic();
    const others = states === undefined ? [] : (await connection.query(states)).rows;
    const waits = readLockWaits(rows, others, ids.serverIdOf);
    if (product === 'tidb') return [...waits, ...(await this.#tidbWaits(connection))];
    if (others.length === 0) return waits;
    const locks = (await optionalRows(connection, metadataLocksQuery)) ?? [];
    return waits.map((wait) =>
      wait.blockers.length > 0 ? wait : { ...wait, blockers: metadataBlockers(locks, wait.waiter) },
    );
  }

  #restMs(): number {
    const { clock, product } = this.#parts;
    const restMs = Math.max(0, this.#polledAt + viewRestMs - clock.monotonic());
    this.#pollsInARow = restMs === 0 ? 0 : this.#pollsInARow + 1;
    if (product === 'tidb' || this.#pollsInARow < eagerPolls) return restMs;
    return restMs + sharedTickMs - ((clock.now() + restMs) % sharedTickMs);
  }

  async #tidbWaits(connection: SqlConnection): Promise<LockWait[]> {
    const running = (await optionalRows(connection, runningQuery)) ?? [];
    const jobs = running.some(({ info }) => isDdl(info)) ? await optionalRows(connection, blockedJobsQuery) : [];
    return readTidbWaits(running, jobs, this.#parts.ids.serverIdOf);
  }
}

/** Queries a view. Returns no rows if this version lacks the view, and undefined if the user may not read it. */
async function optionalRows(connection: SqlConnection, query: string): Promise<SqlResult['rows'] | undefined> {
  try {
    return (await connection.query(query)).rows;
  } catch (error) {
    if (!(error instanceof SqlError) || error.class === 'connection') throw error;
    return error.errno === noSuchTable ? [] : undefined;
  }
}
