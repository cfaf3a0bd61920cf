import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { checkServer } from '../sql/check-arguments.js';
import type { SqlConnection, SqlServer } from '../sql/connection.js';
import { dial, SessionError, SqlSession } from './session.js';
import type { Session, SessionOptions } from './session.js';

/** Options of a {@link SessionPool}. The session options apply to every session. */
export interface SessionPoolOptions extends SessionOptions {
  /** The maximum number of connections. Default 10. */
  readonly size?: number | undefined;
  /** How long `acquire` waits for a free connection, in milliseconds. Default 10,000. */
  readonly acquireTimeoutMs?: number | undefined;
  /** The number of statements after which a connection is closed on release instead of reused. Default: no limit. */
  readonly maxStatements?: number | undefined;
  /** The clock for timeouts. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** A session borrowed from a pool. It rejects statements after it is released. */
export interface PooledSession extends Session, AsyncDisposable {
  /** Returns the session to the pool. A second call rejects, because another caller may hold the connection by then. */
  release(): Promise<void>;
}

interface PoolEntry {
  readonly connection: SqlConnection;
  statements: number;
}

/** A bounded pool of connections. It resets each connection before reuse. */
export class SessionPool implements AsyncDisposable {
  readonly #server: SqlServer;
  readonly #clock: Clock;
  readonly #options: SessionPoolOptions;
  readonly #size: number;
  readonly #idle: PoolEntry[] = [];
  readonly #lent = new Set<SqlSession>();
  readonly #waiting: (() => void)[] = [];
  #taken = 0;
  #closed = false;

  constructor(server: SqlServer, options: SessionPoolOptions = {}) {
    checkServer(server);
    const { size = 10, clock = systemClock } = options;
    if (!Number.isInteger(size) || size < 1) throw new RangeError(`size must be a positive integer, got ${size}`);
    this.#server = server;
    this.#clock = clock;
    this.#options = options;
    this.#size = size;
  }

  /** Borrows a session. Rejects with SessionError if none becomes available in time, or the pool is closed. */
  async acquire(name = 'pooled'): Promise<PooledSession> {
    await this.#reserveSlot(name);
    const parts = { name, server: this.#server, clock: this.#clock, options: this.#options };
    try {
      const entry = this.#idle.pop() ?? { connection: await dial(parts), statements: 0 };
      const session = new SqlSession(parts, entry.connection);
      this.#lent.add(session);
      return this.#lend(session, entry);
    } catch (error) {
      this.#free();
      throw error;
    }
  }

  /** Closes the connections that are not borrowed, so that later borrowers get new ones. */
  async closeIdle(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map(({ connection }) => connection.close()));
  }

  /** Closes every connection, including those that are borrowed. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const next of this.#waiting.splice(0)) next();
    await Promise.all([this.closeIdle(), ...[...this.#lent].map((session) => session.close())]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #lend(session: SqlSession, entry: PoolEntry): PooledSession {
    let back = false;
    const release = async (): Promise<void> => {
      if (back) throw new SessionError(session.name, 'the session was already released');
      back = true;
      session.end('the session was released to its pool');
      this.#lent.delete(session);
      await this.#recycle(session, entry);
    };
    return {
      name: session.name,
      get serverId() {
        return session.serverId;
      },
      query: (statement, options) => session.query(statement, options),
      start: (statement, options) => session.start(statement, options),
      reset: () => session.reset(),
      drop: () => session.drop(),
      reconnect: () => session.reconnect(),
      release,
      [Symbol.asyncDispose]: async () => (back ? undefined : release()),
    };
  }

  async #recycle(session: SqlSession, entry: PoolEntry): Promise<void> {
    const statements = entry.statements + session.steps;
    const { maxStatements = Infinity } = this.#options;
    try {
      const connection = session.idleConnection();
      if (this.#closed || statements >= maxStatements || connection === undefined) await session.close();
      else {
        await session.reset();
        this.#idle.push({ connection, statements });
      }
    } catch {
      // The connection is broken. The next borrower gets a new one.
      await session.close();
    } finally {
      this.#free();
    }
  }

  async #reserveSlot(name: string): Promise<void> {
    if (this.#closed) throw new SessionError(name, 'the pool is closed');
    if (this.#taken < this.#size) {
      this.#taken++;
      return;
    }
    const { acquireTimeoutMs = 10_000 } = this.#options;
    let wake = (): void => {};
    const granted = new Promise<void>((resolve) => {
      wake = resolve;
    });
    this.#waiting.push(wake);
    const limits = { deadline: deadlineAfter(this.#clock, acquireTimeoutMs), signal: this.#options.signal };
    const late = (): Error =>
      new SessionError(
        name,
        `none of the pool's ${this.#size} sessions became available within ${acquireTimeoutMs} ms`,
      );
    try {
      await waitWithin(granted, this.#clock, limits, late);
    } catch (error) {
      const place = this.#waiting.indexOf(wake);
      // If this waiter is no longer queued, it was granted a slot just as its wait failed. Pass the slot on.
      if (place < 0) this.#free();
      else this.#waiting.splice(place, 1);
      throw error;
    }
    if (this.#closed) throw new SessionError(name, 'the pool is closed');
  }

  /** Hands a slot to the longest waiter, or marks it free. */
  #free(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#taken--;
    else next();
  }
}
