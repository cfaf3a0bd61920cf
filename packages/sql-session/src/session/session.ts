import type { Clock } from '@tikv-client/runtime';
import type { QueryOptions, SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import { checkText } from '../sql/check-arguments.js';
import type { LockWait } from '../sql/lock-wait.js';
import { SqlError } from '../sql/sql-error.js';
import { SessionStep } from './step.js';
import type { Step, StepOutcome } from './step.js';

export interface StepOptions extends QueryOptions {
  /** Sends the statement and lets the socket go before the answer: it fails with 2013, and may have been done. */
  readonly loseAnswer?: boolean | undefined;
}

/** One client of the server: what it is told to do happens in that order. */
export interface Session {
  readonly name: string;
  /** Its connection's id at the server, until it reconnects. */
  readonly serverId: number;
  /** Runs a statement after those before it and waits for its answer. Rejects with SqlError. */
  query(statement: string, options?: StepOptions): Promise<SqlResult>;
  /** The same without waiting. */
  start(statement: string, options?: StepOptions): Step;
  /** Makes the session as new, as a pool does when it takes one back. */
  reset(): Promise<void>;
  /** Lets the socket go at once, whatever is under way. */
  drop(): void;
  /** A new connection in the place of this one. */
  reconnect(): Promise<void>;
}

/** What happens in sessions, for logs, recordings and timelines. Times are the clock's, in milliseconds. */
export type SessionEvent = { readonly session: string; readonly at: number } & (
  | { readonly type: 'sent'; readonly id: number; readonly statement: string }
  | { readonly type: 'waits'; readonly id: number; readonly wait: LockWait }
  | { readonly type: 'ended'; readonly id: number; readonly outcome: StepOutcome }
  | { readonly type: 'reset' | 'dropped' | 'reconnected' }
);

export interface SessionOptions {
  /** Instead of the one that the server's address names. */
  readonly database?: string | undefined;
  readonly isolation?: IsolationLevel | undefined;
  /** Run once on every new connection. */
  readonly prepare?: readonly string[] | undefined;
  /** How long a statement may take before it is killed on the server. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * After how long a silent statement counts as one that waits, where the server's views do not tell. Default 250 on a server whose lock
   * views cannot be read, and never on any other.
   */
  readonly quietMs?: number | undefined;
  /** Most statements that may wait for their turn; one more is refused. Default 1,000. */
  readonly maxQueued?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly observe?: ((event: SessionEvent) => void) | undefined;
}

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

  /** How many statements it has sent. */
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
    if (this.#ended !== undefined) throw new SessionError(this.name, this.#ended);
    if (this.#queued >= maxQueued)
      throw new SessionError(this.name, `${maxQueued} statements wait already (maxQueued)`);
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
      onWait: (wait) => this.#tell({ type: 'waits', id, wait }),
    });
    return this.#last;
  }

  async reset(): Promise<void> {
    await this.#last?.outcome();
    await this.#connection.reset();
    await prepare(this.#connection, this.#parts.options);
    this.#tell({ type: 'reset' });
  }

  drop(): void {
    this.#connection.drop();
    this.#tell({ type: 'dropped' });
  }

  async reconnect(): Promise<void> {
    await this.#connection.close();
    this.#connection = await dial(this.#parts);
    this.#tell({ type: 'reconnected' });
  }

  /** No statement is taken any more, for the reason given. */
  end(reason: string): void {
    this.#ended = reason;
  }

  /** The connection to keep, unless a statement is still under way on it. */
  giveUp(): SqlConnection | undefined {
    return this.#last?.ended === false ? undefined : this.#connection;
  }

  /** Ends the connection; what is under way is killed on the server. */
  async close(): Promise<void> {
    this.end('the session is closed');
    if (this.#last?.ended === false) await this.#parts.server.kill(this.serverId, 'connection').catch(() => {});
    await this.#connection.close();
  }

  async #send(id: number, statement: string, { loseAnswer, ...stepOptions }: StepOptions): Promise<SqlResult> {
    const { timeoutMs = 30_000, signal } = this.#parts.options;
    this.#tell({ type: 'sent', id, statement });
    try {
      const answer = this.#connection.query(statement, { timeoutMs, signal, ...stepOptions });
      const result = loseAnswer === true ? await this.#lose(answer, statement) : await answer;
      this.#tell({ type: 'ended', id, outcome: { ok: true, result } });
      return result;
    } catch (error) {
      this.#tell({ type: 'ended', id, outcome: { ok: false, error } });
      throw error;
    } finally {
      this.#queued--;
    }
  }

  async #lose(answer: Promise<SqlResult>, statement: string): Promise<never> {
    answer.catch(() => {});
    // The statement has been written by then; its answer may even have come.
    await new Promise<void>((resolve) => this.#parts.clock.nextTurn(resolve));
    this.drop();
    throw lostAnswer(statement);
  }

  #tell(event: DistributiveOmit<SessionEvent, 'session' | 'at'>): void {
    const { clock, options } = this.#parts;
    options.observe?.({ session: this.name, at: clock.monotonic(), ...event });
  }
}

type DistributiveOmit<Union, Keys extends PropertyKey> = Union extends unknown ? Omit<Union, Keys> : never;

/** A session, a pool or a barrier was used in a way that cannot work. */
export class SessionError extends Error {
  override readonly name = 'SessionError';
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

function lostAnswer(statement: string): SqlError {
  return new SqlError({ errno: 2013, sqlState: 'HY000', serverMessage: 'the answer was lost on purpose', statement });
}
