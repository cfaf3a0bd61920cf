import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { checkServer } from '../sql/check-arguments.js';
import type { SqlConnection, SqlServer } from '../sql/connection.js';
import { dial, SessionError, SqlSession } from './session.js';
import type { Session, SessionOptions } from './session.js';

export interface SessionPoolOptions extends SessionOptions {
  /** Most connections at once. Default 10. */
  readonly size?: number | undefined;
  /** Longest wait for a free one. Default 10,000. */
  readonly acquireTimeoutMs?: number | undefined;
  /** A connection that has run so many statements is replaced when it comes back. Default: never. */
  readonly maxStatements?: number | undefined;
  readonly clock?: Clock | undefined;
}

/** A session on loan. It refuses statements once it is back. */
export interface PooledSession extends Session, AsyncDisposable {
  /** Gives it back. A second time is refused: the session may be somebody else's by then. */
  release(): Promise<void>;
}

interface Kept {
  readonly connection: SqlConnection;
  statements: number;
}

/** Lends connections, each as new as the first time. */
export class SessionPool implements AsyncDisposable {
  readonly #server: SqlServer;
  readonly #clock: Clock;
  readonly #options: SessionPoolOptions;
  readonly #size: number;
  readonly #idle: Kept[] = [];
  readonly #lent = new Set<SqlSession>();
  readonly #waiting: (() => void)[] = [];
  #taken = 0;
  #closed = false;

  constructor(server: SqlServer, options: SessionPoolOptions = {}) {
    checkServer(server);
    const { size = 10, clock = systemClock } = options;
    if (!Number.isInteger(size) || size < 1) throw new RangeError(`size must be an integer above 0, got ${size}`);
    this.#server = server;
    this.#clock = clock;
    this.#options = options;
    this.#size = size;
  }

  /** Rejects with SessionError when none comes free in time. */
  async acquire(name = 'pooled'): Promise<PooledSession> {
    await this.#place(name);
    const parts = { name, server: this.#server, clock: this.#clock, options: this.#options };
    try {
      const kept = this.#idle.pop() ?? { connection: await dial(parts), statements: 0 };
      const session = new SqlSession(parts, kept.connection);
      this.#lent.add(session);
      return this.#lend(session, kept);
    } catch (error) {
      this.#free();
      throw error;
    }
  }

  /** Ends all of them, those on loan as well. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const next of this.#waiting.splice(0)) next();
    const idle = this.#idle.splice(0).map(({ connection }) => connection.close());
    await Promise.all([...idle, ...[...this.#lent].map((session) => session.close())]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #lend(session: SqlSession, kept: Kept): PooledSession {
    let back = false;
    const release = async (): Promise<void> => {
      if (back) throw new SessionError(session.name, 'was released before');
      back = true;
      session.end('was released');
      this.#lent.delete(session);
      await this.#takeBack(session, kept);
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

  async #takeBack(session: SqlSession, kept: Kept): Promise<void> {
    const statements = kept.statements + session.steps;
    const { maxStatements = Infinity } = this.#options;
    try {
      const connection = session.giveUp();
      if (this.#closed || statements >= maxStatements || connection === undefined) await session.close();
      else {
        await session.reset();
        this.#idle.push({ connection, statements });
      }
    } catch {
      // It had broken: the next borrower gets a new one.
      await session.close();
    } finally {
      this.#free();
    }
  }

  async #place(name: string): Promise<void> {
    if (this.#closed) throw new SessionError(name, 'the pool is closed');
    if (this.#taken < this.#size) {
      this.#taken++;
      return;
    }
    const { acquireTimeoutMs = 10_000 } = this.#options;
    let wake = (): void => {};
    const turn = new Promise<void>((resolve) => {
      wake = resolve;
    });
    this.#waiting.push(wake);
    const limits = { deadline: deadlineAfter(this.#clock, acquireTimeoutMs), signal: this.#options.signal };
    const late = (): Error =>
      new SessionError(name, `none of ${this.#size} sessions came free in ${acquireTimeoutMs} ms`);
    try {
      await waitWithin(turn, this.#clock, limits, late);
    } catch (error) {
      const place = this.#waiting.indexOf(wake);
      // Its turn had come in the same moment: the next one has it.
      if (place < 0) this.#free();
      else this.#waiting.splice(place, 1);
      throw error;
    }
    if (this.#closed) throw new SessionError(name, 'the pool is closed');
  }

  /** A place goes straight to whoever waits longest. */
  #free(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#taken--;
    else next();
  }
}
