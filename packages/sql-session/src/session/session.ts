import { InvalidArgumentError } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import type { QueryOptions, SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import { checkText } from '../sql/check-arguments.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';
import { SessionStep } from './step.js';
import type { Step, StepOutcome } from './step.js';

/** Options of one statement in a session. */
export interface StepOptions extends QueryOptions {
  /**
   * Sends the statement and drops the connection before the response. The call fails with error 2013, although the
   * server may have executed the statement.
   */
  readonly loseResponse?: boolean | undefined;
  /** @deprecated Use `loseResponse`. */
  readonly loseAnswer?: boolean | undefined;
}

/** A named client of the server. It executes its statements in order, one at a time. */
export interface Session {
  /** The session's name. */
  readonly name: string;
  /** The server's id for the current connection. It changes on `reconnect`. */
  readonly serverId: number;
  /** Runs a statement after any earlier ones and returns its result. Rejects with SqlError. */
  query(statement: string, options?: StepOptions): Promise<SqlResult>;
  /** Queues a statement without waiting for it. The returned step reports whether it blocks, and its result. */
  start(statement: string, options?: StepOptions): Step;
  /** Resets the session state, as a pool does before reuse, and reapplies `isolation` and `prepare`. */
  reset(): Promise<void>;
  /** Drops the socket immediately, even if a statement is in flight. */
  drop(): void;
  /** Closes the connection and opens a new one. */
  reconnect(): Promise<void>;
}

/** An event in a session, for logs, recordings and timelines. `at` is in milliseconds on the monotonic clock. */
export type SessionEvent = { readonly session: string; readonly at: number } & (
  | { readonly type: 'sent'; readonly id: number; readonly statement: string }
  | { readonly type: 'waits'; readonly id: number; readonly wait: LockWait }
  | { readonly type: 'ended'; readonly id: number; readonly outcome: StepOutcome }
  | { readonly type: 'reset' | 'dropped' | 'reconnected' }
);

/** Options of a session. */
export interface SessionOptions {
  /** The default schema. It overrides the one in the server's address. */
  readonly database?: string | undefined;
  /** The session's isolation level. Default: the server's. */
  readonly isolation?: IsolationLevel | undefined;
  /** Statements to run on each new connection, and after each reset. */
  readonly prepare?: readonly string[] | undefined;
  /** The statement timeout in milliseconds, after which the statement is killed on the server. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * The time in milliseconds after which a pending statement counts as blocked even if the server's lock views (its
   * system tables of lock waits) do not list it. Default: 250 if the lock views cannot be read. Otherwise 5,000 on
   * TiDB, whose views miss some waits, and never on other servers.
   */
  readonly quietMs?: number | undefined;
  /** The maximum number of queued statements. A further one throws SessionError. Default 1,000. */
  readonly maxQueued?: number | undefined;
  /** Cancels connecting and every statement of the session. */
  readonly signal?: AbortSignal | undefined;
  /** Called with every event of the session. */
  readonly observe?: ((event: SessionEvent) => void) | undefined;
}

/** A SQL transaction isolation level. */
export type IsolationLevel = 'READ UNCOMMITTED' | 'READ COMMITTED' | 'REPEATABLE READ' | 'SERIALIZABLE';

export interface SessionParts {
  readonly name: string;
  readonly server: SqlServer;
  readonly clock: Clock;
  readonly options: SessionOptions;
}

export class SqlSession implements Session {
  readonly name: string;
  readonly #parts: SessionParts;
  #connection: SqlConnection;
  #last: SessionStep | undefined;
  #queued = 0;
  #steps = 0;
  #ended: string | undefined;

  constructor(parts: SessionParts, connection: SqlConnection) {
    this.name = parts.name;
    this.#parts = parts;
    this.#connection = connection;
  }

  get serverId(): number {
    return this.#connection.serverId;
  }

  /** The number of statements started. */
  get steps(): number {
    return this.#steps;
  }

  query(statement: string, options?: StepOptions): Promise<SqlResult> {
    return this.start(statement, options).result();
  }

  start(statement: string, stepOptions: StepOptions = {}): Step {
    const { server, clock, options } = this.#parts;
    const { maxQueued = 1_000 } = options;
    checkText('statement', statement);
    if (Array.isArray(stepOptions))
      throw InvalidArgumentError.of(
        'options',
        'an object (for ? placeholders, pass the values as { parameters: [...] })',
        stepOptions,
      );
    if (this.#ended !== undefined) throw new SessionError(this.name, this.#ended);
    if (this.#queued >= maxQueued)
      throw new SessionError(this.name, `${maxQueued} statements are already queued (maxQueued)`);
    this.#queued++;
    const id = this.#steps++;
    const before = this.#last?.ended === false ? this.#last : undefined;
    this.#last = new SessionStep({
      session: this.name,
      statement,
      server,
      clock,
      before,
      quietMs: options.quietMs,
      serverId: () => this.serverId,
      send: () => this.#send(id, statement, stepOptions),
      onWait: (wait) => this.#emit({ type: 'waits', id, wait }),
    });
    return this.#last;
  }

  async reset(): Promise<void> {
    await this.#last?.outcome();
    await this.#connection.reset();
    await prepare(this.#connection, this.#parts.options);
    this.#emit({ type: 'reset' });
  }

  drop(): void {
    this.#connection.drop();
    this.#emit({ type: 'dropped' });
  }

  async reconnect(): Promise<void> {
    await this.#connection.close();
    this.#connection = await dial(this.#parts);
    this.#emit({ type: 'reconnected' });
  }

  /** Makes every further statement throw with this reason. */
  end(reason: string): void {
    this.#ended = reason;
  }

  /** Returns the connection for reuse, or undefined if a statement is still in flight. */
  idleConnection(): SqlConnection | undefined {
    return this.#last?.ended === false ? undefined : this.#connection;
  }

  /** Closes the connection, and kills it on the server if a statement is in flight. */
  async close(): Promise<void> {
    this.end('the session is closed');
    if (this.#last?.ended === false) await this.#parts.server.kill(this.serverId, 'connection').catch(() => {});
    await this.#connection.close();
  }

  async #send(id: number, statement: string, options: StepOptions): Promise<SqlResult> {
    const { loseAnswer, loseResponse = loseAnswer, ...stepOptions } = options;
    const { timeoutMs = 30_000, signal } = this.#parts.options;
    this.#emit({ type: 'sent', id, statement });
    try {
      const response = this.#connection.query(statement, { timeoutMs, signal, ...stepOptions });
      const result = loseResponse === true ? await this.#lose(response, statement) : await response;
      this.#emit({ type: 'ended', id, outcome: { ok: true, result } });
      return result;
    } catch (error) {
      this.#emit({ type: 'ended', id, outcome: { ok: false, error } });
      throw error;
    } finally {
      this.#queued--;
    }
  }

  async #lose(response: Promise<SqlResult>, statement: string): Promise<never> {
    response.catch(() => {});
    // After one event-loop iteration the statement has been written, and its response may even have arrived.
    await new Promise<void>((resolve) => this.#parts.clock.nextTurn(resolve));
    this.drop();
    throw lostResponse(statement);
  }

  #emit(event: DistributiveOmit<SessionEvent, 'session' | 'at'>): void {
    const { clock, options } = this.#parts;
    options.observe?.({ session: this.name, at: clock.monotonic(), ...event });
  }
}

type DistributiveOmit<Union, Keys extends PropertyKey> = Union extends unknown ? Omit<Union, Keys> : never;

/** The error for misuse of a session or pool, and for a pool that has no session available in time. */
export class SessionError extends Error {
  override readonly name = 'SessionError';
  /** The name of the session. */
  readonly session: string;

  constructor(session: string, problem: string) {
    super(`${session}: ${problem}`);
    this.session = session;
  }
}

export async function dial({ name, server, options }: SessionParts): Promise<SqlConnection> {
  const { database, signal } = options;
  const connection = await server.connect({ name, database, signal });
  try {
    await prepare(connection, options);
    return connection;
  } catch (error) {
    await connection.close();
    throw error;
  }
}

async function prepare(connection: SqlConnection, options: SessionOptions): Promise<void> {
  const { isolation, prepare: statements = [], timeoutMs = 30_000, signal } = options;
  const level = isolation === undefined ? [] : [`SET SESSION TRANSACTION ISOLATION LEVEL ${isolation}`];
  for (const statement of [...level, ...statements]) await connection.query(statement, { timeoutMs, signal });
}

function lostResponse(statement: string): SqlError {
  return new SqlError({
    errno: 2013,
    sqlState: 'HY000',
    serverMessage: 'the response was dropped on purpose',
    statement,
  });
}
