import type { Clock } from '@tikv-client/runtime';
import { openSessions, SqlError } from '@tikv-client/sql-session';
import type { LockWait, Session, SqlConnection, SqlServer, SqlValue, StepOutcome } from '@tikv-client/sql-session';
import { isStatementTimeout } from '@tikv-client/sql-session/internal';
import type { ChangeAction } from '../syntax/change-action.js';
import { describeExpectations, describeOutcome, describeWait, fits } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { QueryLine, ScheduleLine } from '../syntax/parse-schedule.js';
import type { Sandbox } from '../sandbox/sandbox.js';
import { cancelWaits } from '../run/cancel-waits.js';
import type { BlockedStep } from '../run/cancel-waits.js';
import { HeldChanges } from '../run/held-changes.js';
import { expectedUnder, isSkipped, settingStatements } from '../run/session-settings.js';
import type { SessionSettings } from '../run/session-settings.js';
import type { Choice } from './enumerate-orders.js';
import { readTables } from './read-tables.js';
import { settle } from './settle.js';

export type StatementLine = ScheduleLine & { readonly type: 'statement' };

/** One interleaving: the sessions' lines in sending order, and the rules (`always:` and `finally:` lines) to check. */
export interface Order {
  readonly setup: readonly QueryLine[];
  readonly lines: readonly StatementLine[];
  readonly always: readonly QueryLine[];
  readonly finally: readonly QueryLine[];
}

/** Options of a single run of an interleaving. */
export interface RunOrderOptions {
  /** The schema to work in. It is dropped and recreated for each run. */
  readonly database: string;
  /** The statement timeout in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Cancels the run. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for timeouts. */
  readonly clock: Clock;
}

export interface OrderMode extends SessionSettings {
  /**
   * `check`: a session whose statement fails unexpectedly rolls back and stops, as an application would. `always` rules
   * are checked after each line, and `finally` rules only if all sessions completed. An invalid statement rejects the
   * run with its SqlError, unless its line expects that error.
   *
   * `observe`: every error is a result, after which the session continues. At the end, the queries of the rules and the
   * contents of the tables are read. The run rejects if the server drops its idle connection too, as in a crash.
   */
  readonly purpose: 'check' | 'observe';
  /** Whether the run ends when every session with work left is blocked. Otherwise it waits for a timeout. */
  readonly mayEndInWait: boolean;
  /**
   * Whether each statement finishes before the next is sent, however slow it is. The run then reads neither the lock
   * views nor the final state, so it has exactly one event for each line.
   */
  readonly isSequential?: boolean | undefined;
  /** Whether the previous run had the same tables, so that the setup empties them instead of creating them. */
  readonly keepsTables?: boolean | undefined;
  /** Called after each line, with the events so far. If it returns true, the remaining lines are not sent. */
  readonly isOver?: ((events: readonly OrderEvent[]) => boolean) | undefined;
  /** Called before a line is sent, with the events so far. The list grows afterwards. */
  readonly onSend?: ((text: string, events: readonly OrderEvent[]) => void) | undefined;
}

/** What a statement did when it was sent, or after a later line. */
export interface OrderEvent {
  /** The statement's line without its expectations, such as `A: COMMIT`. */
  readonly text: string;
  /** Its line in the schedule. Absent for a statement that the run added. */
  readonly line?: QueryLine | undefined;
  /** Absent for the queries at the end. */
  readonly session?: string | undefined;
  /** Whether the statement was sent earlier and has been blocked since. */
  readonly isLate: boolean;
  /** The result, in which temporary schemas have their real names. Absent if the statement is blocked or skipped. */
  readonly outcome?: StepOutcome | undefined;
  readonly wait?: LockWait | undefined;
  /** The result or the wait in schedule syntax. */
  readonly result: string;
  /** Whether `result` has `$name` placeholders in place of the values that they captured. */
  readonly captures?: boolean | undefined;
}

export interface OrderResult {
  /** After each line: its own event, then one for each statement that was blocked. */
  readonly events: readonly OrderEvent[];
  readonly choices: readonly Choice[];
  readonly endsInWait: boolean;
  /** Whether a statement that was blocked at the end may have taken effect. The final state is then not read. */
  readonly hasUncancelledWait: boolean;
  /** Whether a session failed and skipped its remaining lines. */
  readonly hasStoppedSession: boolean;
  /** The first rule that did not hold. */
  readonly broken?: { readonly rule: QueryLine; readonly expected: string; readonly actual: string } | undefined;
}

/** Runs lines in this order as far as locks allow: while one session is blocked, the others continue. */
export async function runOrder(
  server: SqlServer,
  order: Order,
  sandbox: Sandbox,
  options: RunOrderOptions & OrderMode,
): Promise<OrderResult> {
  await using observer = await server.connect({ name: 'observer', signal: options.signal });
  return await new OrderRun(server, order, sandbox, observer, options).run();
}

type Sent = BlockedStep & { readonly line: StatementLine };

class OrderRun {
  readonly #server: SqlServer;
  readonly #order: Order;
  readonly #sandbox: Sandbox;
  readonly #observer: SqlConnection;
  readonly #options: RunOrderOptions & OrderMode;
  readonly #values = new Map<string, SqlValue>();
  readonly #events: OrderEvent[] = [];
  readonly #choices: Choice[] = [];
  #sessions: readonly Session[] = [];
  #left: readonly StatementLine[];
  /** In the order in which the waits began. */
  #blocked: readonly Sent[] = [];
  #broken: OrderResult['broken'];
  #hasStoppedSession = false;

  constructor(
    server: SqlServer,
    order: Order,
    sandbox: Sandbox,
    observer: SqlConnection,
    options: RunOrderOptions & OrderMode,
  ) {
    this.#server = server;
    this.#order = order;
    this.#sandbox = sandbox;
    this.#observer = observer;
    this.#options = options;
    this.#left = order.lines;
  }

  async run(): Promise<OrderResult> {
    await this.#setUp();
    const isSettled = await this.#runSessions();
    const endsInWait = this.#blocked.length > 0;
    if (this.#options.purpose === 'observe') {
      if (this.#options.isSequential !== true) await (isSettled ? this.#readFinalState() : this.#probe());
    } else if (!this.#hasStoppedSession && !endsInWait) for (const rule of this.#order.finally) await this.#check(rule);
    // A violation is saved with the results of its order, and the client's timeout is not a result.
    if (this.#broken !== undefined)
      for (const { outcome } of this.#events)
        if (outcome?.ok === false && isStatementTimeout(outcome.error)) throw outcome.error;
    return {
      events: this.#events,
      choices: this.#choices,
      endsInWait,
      hasUncancelledWait: !isSettled,
      hasStoppedSession: this.#hasStoppedSession,
      broken: this.#broken,
    };
  }

  async #setUp(): Promise<void> {
    const { database, signal, keepsTables = false } = this.#options;
    const observer = this.#observer;
    if (!keepsTables) await recreateSchema(observer, database, signal);
    await observer.query(`USE ${database}`, { signal });
    await this.#sandbox.open(signal);
    for (const statement of this.#sandbox.prepare) await observer.query(statement, { signal });
    const { setup } = this.#order;
    const keptBy = ({ sql }: QueryLine): string | undefined =>
      keepsTables ? /^CREATE TABLE (\w+)/.exec(sql)?.[1] : undefined;
    // A child table is created after its parent, and must be emptied before it.
    for (const table of setup.flatMap((line) => keptBy(line) ?? []).toReversed())
      await observer.query(`DELETE FROM ${table}`, { signal });
    for (const line of setup) {
      if (isSkipped(this.#expectedOf(line)) || keptBy(line) !== undefined) continue;
      const outcome = await observer.query(this.#statementOf(line), { signal }).then(
        (result): StepOutcome => ({ ok: true, result }),
        (error: unknown): StepOutcome => ({ ok: false, error }),
      );
      const isExpected = fits(outcome, this.#expectedOf(line), this.#values, this.#sandbox.shown);
      if (!outcome.ok && !isExpected) throw outcome.error;
    }
  }

  /** Returns false if a statement that was blocked at the end may have taken effect. */
  async #runSessions(): Promise<boolean> {
    const { clock, signal, timeoutMs, isolation, purpose, mayEndInWait } = this.#options;
    const database = this.#sandbox.startDatabase;
    const prepare = [...this.#sandbox.prepare, ...settingStatements(this.#options)];
    const names = sessionsOf(this.#left);
    await using sessions = await openSessions(this.#server, names, {
      database,
      isolation,
      prepare,
      clock,
      signal,
      timeoutMs,
    });
    await using changes = new HeldChanges(this.#server, sessions, { clock, signal, timeoutMs });
    this.#sessions = names.map((name) => sessions[name]!);
    while (this.#left.length > 0 || this.#blocked.length > 0) {
      const ready = this.#left.filter(({ session }) => !this.#blocked.some(({ line }) => line.session === session));
      const [line] = ready;
      if (line !== undefined) {
        this.#choices.push({ session: line.session, offered: sessionsOf(ready) });
        this.#left = this.#left.filter((one) => one !== line);
        const session = sessions[line.session]!;
        if (isSkipped(this.#expectedOf(line))) this.#skip(line.text, line, line.session);
        else if (line.change !== undefined) await this.#change(line, line.change, changes);
        else await this.#collect({ line, serverId: session.serverId, step: session.start(this.#statementOf(line)) });
      } else if (mayEndInWait) break;
      else {
        await Promise.race(this.#blocked.map(({ step }) => step.outcome()));
        await this.#collect(undefined);
      }
      if (purpose === 'check') for (const rule of this.#order.always) await this.#check(rule);
      if (this.#options.isOver?.(this.#events) === true) break;
    }
    await changes.end();
    return (await cancelWaits(this.#server, this.#blocked, clock)).length === 0;
  }

  /** Runs a line of a schema change. Only a sequential run has such lines. */
  async #change(line: StatementLine, action: ChangeAction, changes: HeldChanges): Promise<void> {
    const { text, session, sql } = line;
    if (sql === '') this.#options.onSend?.(text, this.#events);
    const outcome = await changes.run(session, action, sql === '' ? '' : this.#statementOf(line));
    this.#record({ text, line, session, isLate: false }, outcome);
    await this.#probeAfter(outcome);
  }

  /** Records what a new statement and the blocked ones did, before the next line starts. */
  async #collect(fresh: Sent | undefined): Promise<void> {
    const isAwaited = fresh !== undefined && this.#options.isSequential === true;
    if (isAwaited) await fresh.step.outcome();
    const settled = isAwaited ? [fresh] : await settle(fresh, this.#blocked, this.#options.clock);
    this.#options.signal?.throwIfAborted();
    this.#blocked = settled.filter(({ wait }) => wait !== undefined);
    const isLate = ({ line }: Sent): boolean => line !== fresh?.line;
    const failed: Session[] = [];
    for (const sent of settled.toSorted((a, b) => Number(isLate(a)) - Number(isLate(b)))) {
      const { line, step, wait } = sent;
      const about = { text: line.text, line, session: line.session, isLate: isLate(sent) };
      if (wait !== undefined) this.#events.push({ ...about, wait, result: describeWait(wait, this.#nameOf) });
      else if (!this.#record(about, await step.outcome()))
        failed.push(this.#sessions.find(({ name }) => name === line.session)!);
    }
    for (const { step } of settled) if (step.ended) await this.#probeAfter(await step.outcome());
    for (const session of failed) await this.#stop(session);
    if (failed.length > 0) await this.#collect(undefined);
  }

  /** If the server has crashed or hangs, stops the run at the statement that showed it first. */
  async #probeAfter(outcome: StepOutcome): Promise<void> {
    if (this.#options.purpose !== 'observe' || outcome.ok || !(outcome.error instanceof SqlError)) return;
    if (outcome.error.class === 'connection' || outcome.error.class === 'interrupted') await this.#probe();
  }

  async #probe(): Promise<void> {
    await this.#observer.query('SELECT 1', { signal: this.#options.signal });
  }

  #skip(text: string, line: QueryLine, session?: string): void {
    this.#events.push({ text, line, session, isLate: false, result: 'skipped' });
  }

  /** Records an outcome, and returns whether its session continues. */
  #record(about: Pick<OrderEvent, 'text' | 'line' | 'session' | 'isLate'>, outcome: StepOutcome): boolean {
    if (!outcome.ok && !(outcome.error instanceof SqlError)) throw outcome.error;
    const { shown } = this.#sandbox;
    const expected = this.#expectedOf(about.line);
    const isExpected = fits(outcome, expected, this.#values, shown);
    // Captured values differ between runs, so the event shows the expectation with its `$name` placeholders.
    const captures = isExpected && expected.some(isCapture);
    const result = captures ? describeExpectations(expected) : describeOutcome(outcome, shown);
    this.#events.push({ ...about, outcome, result, captures });
    if (outcome.ok || isExpected || this.#options.purpose === 'observe') return true;
    if (outcome.error instanceof SqlError && outcome.error.class === 'statement') throw outcome.error;
    return false;
  }

  async #stop(session: Session): Promise<void> {
    const { name } = session;
    this.#hasStoppedSession = true;
    this.#left = this.#left.filter((line) => line.session !== name);
    const result = await session.query('ROLLBACK');
    this.#record({ text: `${name}: ROLLBACK`, session: name, isLate: false }, { ok: true, result });
  }

  async #check(rule: QueryLine): Promise<void> {
    if (isSkipped(this.#expectedOf(rule))) return;
    const outcome = await this.#observe(this.#statementOf(rule));
    const { shown } = this.#sandbox;
    const expected = this.#expectedOf(rule);
    if (fits(outcome, expected, this.#values, shown)) return;
    if (!outcome.ok && isStatementTimeout(outcome.error)) throw outcome.error;
    this.#broken ??= { rule, expected: describeExpectations(expected), actual: describeOutcome(outcome, shown) };
  }

  async #readFinalState(): Promise<void> {
    const record = (sql: string, outcome: StepOutcome, line?: QueryLine): void =>
      void this.#record({ text: `finally: ${sql}`, line, isLate: false }, outcome);
    for (const line of [...this.#order.finally, ...this.#order.always])
      if (isSkipped(this.#expectedOf(line))) this.#skip(`finally: ${line.sql}`, line);
      else record(line.sql, await this.#observe(this.#statementOf(line)), line);
    const query = (sql: string): Promise<StepOutcome> => this.#observe(sql);
    for await (const { sql, outcome } of readTables(query, this.#sandbox.schemas)) record(sql, outcome);
  }

  async #observe(statement: string): Promise<StepOutcome> {
    // A comparison limits the whole run, so that it can report a hang.
    const { signal, purpose, timeoutMs = purpose === 'check' ? 30_000 : undefined } = this.#options;
    try {
      return { ok: true, result: await this.#observer.query(statement, { signal, timeoutMs }) };
    } catch (error) {
      signal?.throwIfAborted();
      // A lost connection shows nothing about the data.
      if (error instanceof SqlError && error.class === 'connection') throw error;
      return { ok: false, error };
    }
  }

  readonly #nameOf = (id: number): string | undefined => this.#sessions.find(({ serverId }) => serverId === id)?.name;

  #statementOf(line: QueryLine): string {
    this.#options.onSend?.(line.text, this.#events);
    return this.#sandbox.statementOf(line, this.#values, (id) => this.#nameOf(id) !== undefined);
  }

  #expectedOf(line: QueryLine | undefined): readonly Expectation[] {
    return expectedUnder(this.#server, this.#options, line?.variants ?? []);
  }
}

export async function recreateSchema(connection: SqlConnection, database: string, signal?: AbortSignal): Promise<void> {
  await connection.query(`DROP DATABASE IF EXISTS ${database}`, { signal });
  await connection.query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`, { signal });
}

export function isCapture(expected: Expectation): boolean {
  return expected.type === 'rows' && expected.rows.flat().some(({ kind }) => kind === 'name');
}

/** The sessions' names, in order of their first lines. */
export function sessionsOf(lines: readonly StatementLine[]): string[] {
  return [...new Set(lines.map(({ session }) => session))];
}
