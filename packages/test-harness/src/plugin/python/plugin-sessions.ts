import type { Clock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlConnection, SqlResult, SqlServer, SqlServerOptions, StepOutcome } from '@tikv-client/sql-session';
import { SessionStep } from '@tikv-client/sql-session/internal';
import type { StatementRecord, TestResult } from '@tikv-client/sql-test';
import { describeAnswer, noteWaits } from '@tikv-client/sql-test/internal';
import type { Heal, OpenStatement, StepLog, TestFaults } from '@tikv-client/sql-test/internal';
import { pluginAddress } from './plugin-address.js';
import { wireValue } from './wire-value.js';
import type { WireValue } from './wire-value.js';

export interface PluginSessionsOptions {
  readonly openServer: (options: SqlServerOptions) => Promise<SqlServer>;
  readonly clock: Clock;
}

/** The Python test handler that owns the sessions. */
export interface SessionsOwner {
  /** The handler's ID, which keeps its sessions apart in recordings. */
  readonly handler: string;
  /** The server for connections that do not name one. */
  readonly server: SqlServer | undefined;
  readonly faults: TestFaults;
  readonly steps: Pick<StepLog, 'run'>;
}

interface OpenSession {
  readonly name: string;
  readonly server: SqlServer;
  readonly address: Parameters<SqlServer['connect']>[0];
  connection: SqlConnection;
  /** Its last statement. */
  step?: SessionStep;
}

interface Connect {
  readonly name: string;
  readonly host: string | null;
  readonly port: number | null;
  readonly user: string | null;
  readonly password: string | null;
  readonly database: string | null;
}

const productNames = { tidb: 'TiDB', mysql: 'MySQL', mariadb: 'MariaDB' } as const;
const maxStatementLength = 500;
const maxStatements = 2000;

/** Manages the SQL connections of a plugin (a Python file of test handlers), and records their statements. */
export class PluginSessions {
  readonly #options: PluginSessionsOptions;
  readonly #sessions = new Map<number, OpenSession>();
  /** Servers that plugins named, by address and user. */
  readonly #servers = new Map<string, Promise<SqlServer>>();
  readonly #heals: Heal[] = [];
  #owner: SessionsOwner | undefined;
  #next = 0;
  #statements: StatementRecord[] = [];
  /** The statements in flight, with their sessions. */
  readonly #open = new Map<OpenStatement['record'], OpenSession>();
  #leftOut = 0;
  #startedAt: number;

  constructor(options: PluginSessionsOptions) {
    this.#options = options;
    this.#startedAt = options.clock.monotonic();
  }

  /** Handles a JSON-RPC request from python/bridge.py, which runs the plugin in the Python process. */
  handle = async (method: string, parameters: unknown): Promise<unknown> => {
    if (method === 'connect') return this.#connect(parameters as Connect);
    if (method === 'query') {
      const { connection, statement } = parameters as { readonly connection: number; readonly statement: string };
      return this.#query(this.#session(connection), statement);
    }
    if (method === 'fault') return this.#fault((parameters as { readonly name: string }).name);
    if (method === 'heal') return this.#heals[(parameters as { readonly fault: number }).fault]?.();
    const { connection: number } = parameters as { readonly connection: number };
    const session = this.#session(number);
    if (method === 'blocked') return (await session.step?.blocked()) === true;
    if (method === 'reconnect') {
      await session.connection.close().catch(() => undefined);
      session.connection = await session.server.connect(session.address);
      return null;
    }
    this.#sessions.delete(number);
    await session.connection.close();
    return null;
  };

  /** Starts recording the statements of a handler. */
  begin(owner: SessionsOwner): void {
    this.#owner = owner;
    this.#startedAt = this.#options.clock.monotonic();
    this.#statements = [];
    this.#leftOut = 0;
  }

  /** Records a statement that was sent to a mock connection. */
  note({ name, statement }: { readonly name: string; readonly statement: string }): void {
    const startedMs = this.#options.clock.monotonic() - this.#startedAt;
    this.#keep({ session: name, statement: shorten(statement), startedMs, durationMs: 0, answer: 'asked of a mock' });
  }

  /**
   * Closes all sessions, killing those with a statement in flight, and returns the statements since `begin`. A
   * statement in flight is reported with the session that it waits for.
   */
  async end(): Promise<Pick<TestResult, 'statements' | 'statementsLeftOut'>> {
    const sessions = [...this.#sessions.values()];
    this.#sessions.clear();
    const open = [...this.#open];
    this.#open.clear();
    const nameOf = (id: number): string | undefined =>
      sessions.find(({ connection }) => connection.serverId === id)?.name;
    for (const server of new Set(open.map(([, session]) => session.server))) {
      const own = open.flatMap(([record, session]) =>
        session.server === server ? [{ record, serverId: session.connection.serverId }] : [],
      );
      await noteWaits(own, server, nameOf, this.#options.clock);
    }
    const running = new Set(open.map(([, session]) => session));
    await Promise.all(
      sessions.map(async (session) => {
        const { server, connection } = session;
        if (running.has(session)) await server.kill(connection.serverId, 'connection').catch(() => undefined);
        await connection.close().catch(() => undefined);
      }),
    );
    return { statements: this.#statements, statementsLeftOut: this.#leftOut };
  }

  /** Closes the servers that plugins named. */
  async close(): Promise<void> {
    await this.end();
    const servers = [...this.#servers.values()];
    this.#servers.clear();
    await Promise.all(servers.map(async (server) => (await server).close()).map((done) => done.catch(() => undefined)));
  }

  /** Injects a fault and returns the number with which the plugin heals it. */
  async #fault(name: string): Promise<number> {
    const { faults, steps } = this.#owner!;
    return this.#heals.push(await faults.begin(name, steps)) - 1;
  }

  #keep(record: StatementRecord): void {
    if (this.#statements.length < maxStatements) this.#statements.push(record);
    else this.#leftOut += 1;
  }

  #session(number: number): OpenSession {
    const session = this.#sessions.get(number);
    if (session === undefined) throw closedError();
    return session;
  }

  async #connect({ name, host, port, user, password, database }: Connect): Promise<unknown> {
    const server = await this.#serverFor({ host, port, user, password });
    const address = { name: `${this.#owner?.handler}/${name}`, ...(database === null ? {} : { database }) };
    const connection = await server.connect(address);
    const number = ++this.#next;
    // Make the name unique, because the report's timeline would show sessions with the same name in one row.
    const names = new Set([...this.#sessions.values()].map((session) => session.name));
    this.#sessions.set(number, { name: names.has(name) ? `${name} (${number})` : name, server, address, connection });
    return { connection: number, product: productNames[server.product], version: server.version };
  }

  async #serverFor(wanted: Pick<Connect, 'host' | 'port' | 'user' | 'password'>): Promise<SqlServer> {
    const { openServer } = this.#options;
    const server = this.#owner?.server;
    if (wanted.host === null && wanted.port === null && wanted.user === null && wanted.password === null) {
      if (server !== undefined) return server;
      throw new Error('no server to connect to: specify one with --target mysql://user@host:port/database');
    }
    const options: SqlServerOptions = {
      ...pluginAddress(wanted.host, wanted.port),
      user: wanted.user ?? undefined,
      password: wanted.password ?? undefined,
    };
    const key = JSON.stringify(options);
    let opened = this.#servers.get(key);
    if (opened === undefined) {
      opened = openServer(options);
      this.#servers.set(key, opened);
      // Forget a failed attempt, so that the next connection opens the server again.
      opened.catch(() => this.#servers.delete(key));
    }
    return opened;
  }

  async #query(session: OpenSession, statement: string): Promise<unknown> {
    const { clock } = this.#options;
    const startedAt = clock.monotonic();
    const record: OpenStatement['record'] = {
      session: session.name,
      statement: shorten(statement),
      startedMs: startedAt - this.#startedAt,
    };
    this.#keep(record);
    this.#open.set(record, session);
    let hasWaited = false;
    const { server, name } = session;
    session.step = new SessionStep({
      session: name,
      statement,
      server,
      clock,
      before: undefined,
      quietMs: undefined,
      serverId: () => session.connection.serverId,
      send: () => session.connection.query(statement),
      onWait: () => void (hasWaited = true),
    });
    const complete = (outcome: StepOutcome, more: Partial<StatementRecord>): void => {
      // A result that arrives after `end` was caused by closing the sessions, so it is not recorded.
      if (!this.#open.delete(record)) return;
      const durationMs = clock.monotonic() - startedAt;
      Object.assign(record, more, describeAnswer(statement, outcome, hasWaited), { durationMs });
    };
    try {
      const result = await session.step.result();
      const { columns, rows, affectedRows } = result;
      complete({ ok: true, result }, columns.length > 0 ? { rows: rows.length } : { affectedRows });
      return { columns, rows: rowsOf(result), affectedRows: columns.length > 0 ? null : affectedRows };
    } catch (error) {
      const details =
        error instanceof SqlError ? { error: error.serverMessage, errno: error.errno } : { error: String(error) };
      complete({ ok: false, error }, details);
      throw error;
    }
  }
}

function shorten(statement: string): string {
  return statement.length > maxStatementLength ? `${statement.slice(0, maxStatementLength)}…` : statement;
}

function rowsOf({ columns, rows, kinds = {} }: SqlResult): WireValue[][] {
  return rows.map((row) => columns.map((name) => wireValue(row[name] ?? null, kinds[name])));
}

function closedError(): SqlError {
  return new SqlError({ errno: 2006, sqlState: 'HY000', serverMessage: 'the connection is closed', statement: '' });
}
