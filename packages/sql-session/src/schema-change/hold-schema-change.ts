/*
 * TiDB changes a schema in steps. Each step publishes a schema version, and then waits for every transaction that has
 * used the table under an older version. One such transaction, the holder, therefore stops the change after its next step.
 *
 * Invariant: until `finish`, a holder is open whose version is older than the job's next one. To advance, a second
 * holder begins before the first ends. No step is skipped, however slow the client is.
 */
import { InvalidArgumentError } from '@tikv-client/errors';
import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { SessionError } from '../session/session.js';
import type { Session } from '../session/session.js';
import type { Step } from '../session/step.js';
import { CapabilityMissingError } from '../sql/capabilities.js';
import { checkServer, checkText } from '../sql/check-arguments.js';
import type { SqlConnection, SqlResult, SqlServer } from '../sql/connection.js';
import { SqlError } from '../sql/sql-error.js';
import { changedState, changedTableOf, quoteName, schemaStates, waitingJobOf, waitingJobQuery } from './schema-job.js';
import type { SchemaState, TableName, WaitingJob } from './schema-job.js';

/** Where to hold a schema change. */
export interface HoldOptions {
  /** The state to advance to. A change can take several steps in one state. Default: the next step, in any state. */
  readonly state?: SchemaState | undefined;
  /**
   * Sessions that begin a transaction one step earlier, and so use the previous schema, as a lagging TiDB node does.
   * The change cannot advance until they commit or roll back.
   */
  readonly previous?: readonly Session[] | undefined;
}

/** Options of {@link holdSchemaChange}. */
export interface SchemaChangeOptions extends HoldOptions {
  /** The time limit of each call, in milliseconds. It does not limit how long the change is held. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Cancels this call, and the later calls on the change. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for polls and timeouts. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** A schema change that is held in one of its states. Disposing of it lets the change continue, and does not wait for it. */
export interface SchemaChange extends AsyncDisposable {
  /** The state in which the change is held, or undefined once it has ended. */
  readonly state: SchemaState | undefined;
  /** Advances the change, holds it again, and returns `state`. Rejects as `holdSchemaChange` does. */
  hold(options?: HoldOptions): Promise<SchemaState | undefined>;
  /** Asks TiDB to cancel the change, and returns false if it is too late. `hold` then steps through the rollback. */
  cancel(): Promise<boolean>;
  /** Lets the change run to its end, and returns the statement's result. Rejects with its SqlError, 8214 if cancelled. */
  finish(): Promise<SqlResult>;
}

const pollMs = 20;
/** TiDB does not report when a node has loaded a version. This time usually suffices, and `stalePolls` covers the rest. */
const loadMs = 100;
/** A holder that began before its node loaded the version blocks the job. After this many polls, a new one replaces it. */
const stalePolls = 50;
const noSuchTable = 1146;

/**
 * Starts an ALTER TABLE, CREATE INDEX or DROP INDEX in a session on TiDB, and holds it in a state. Other sessions can
 * then use the table. It opens three more connections, and the user needs SELECT on `mysql.*`.
 *
 * If the change ends before the requested `state`, the call rejects with the statement's SqlError, or else with
 * SessionError. It also rejects with SessionError after the timeout, and with CapabilityMissingError on other servers.
 *
 * @example
 * await using change = await holdSchemaChange(server, A, 'ALTER TABLE t ADD INDEX (v)', { state: 'write only' });
 * await B.query('UPDATE t SET v = 2');
 * await change.finish();
 */
export async function holdSchemaChange(
  server: SqlServer,
  session: Session,
  statement: string,
  options: SchemaChangeOptions = {},
): Promise<SchemaChange> {
  checkServer(server);
  checkText('statement', statement);
  const name = changedTableOf(statement);
  if (name === undefined)
    throw InvalidArgumentError.of('statement', 'an ALTER TABLE, CREATE INDEX or DROP INDEX statement', statement);
  if (!server.has('schema-states')) throw new CapabilityMissingError('schema-states', server.version);
  const change = new HeldChange(server, session, statement, options);
  try {
    await change.open(name);
    await change.hold(options);
    return change;
  } catch (error) {
    await change[Symbol.asyncDispose]();
    throw error;
  }
}

class HeldChange implements SchemaChange {
  state: SchemaState | undefined;
  readonly #server: SqlServer;
  readonly #session: Session;
  readonly #statement: string;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal | undefined;
  /** The connection that polls, the holder, and the next holder. */
  readonly #connections: SqlConnection[] = [];
  readonly #passed: SchemaState[] = [];
  #table: readonly [schema: string, table: string] = ['', ''];
  #step: Step | undefined;
  #job: WaitingJob | undefined;
  #deadline = Infinity;
  #isReleased = false;

  constructor(server: SqlServer, session: Session, statement: string, options: SchemaChangeOptions) {
    this.#server = server;
    this.#session = session;
    this.#statement = statement;
    this.#clock = options.clock ?? systemClock;
    this.#timeoutMs = options.timeoutMs ?? 30_000;
    this.#signal = options.signal;
  }

  async open({ schema, table }: TableName): Promise<void> {
    const { rows } = await this.#query(
      this.#session,
      'SELECT DATABASE() AS db, @@global.tidb_enable_metadata_lock AS has_locks',
    );
    if (!['1', 'ON'].includes(String(rows[0]?.['has_locks'])))
      throw this.#error('holding a schema change needs SET GLOBAL tidb_enable_metadata_lock = ON');
    this.#table = [schema ?? String(rows[0]?.['db'] ?? ''), table];
    for (const role of ['watcher', 'holder1', 'holder2'])
      this.#connections.push(
        await this.#server.connect({ name: `${this.#session.name}-${role}`, signal: this.#signal }),
      );
    // Fail now if the user may not read the jobs, or the job that the polls would find is not ours.
    if ((await this.#poll()) !== undefined) throw this.#error(`another schema change of ${table} is in progress`);
  }

  async hold({ state, previous = [] }: HoldOptions = {}): Promise<SchemaState | undefined> {
    if (state !== undefined && !schemaStates.includes(state))
      throw InvalidArgumentError.of('state', `one of: ${schemaStates.join(', ')}`, state);
    if (previous.includes(this.#session))
      throw this.#error('the session that runs the change cannot use the previous schema');
    if (this.#isReleased) throw this.#error('the schema change is no longer held');
    this.#deadline = deadlineAfter(this.#clock, this.#timeoutMs);
    do await this.#advance(previous);
    while (state !== undefined && this.state !== undefined && this.state !== state);
    if (state === undefined || this.state === state) return this.state;
    await this.#step?.result();
    throw this.#error(
      `the schema change ended without a further step in "${state}"; its steps were: ${this.#passed.join(', ') || 'none'}`,
    );
  }

  async cancel(): Promise<boolean> {
    if (this.state === undefined) return false;
    const { rows } = await this.#query(this.#connections[0]!, `ADMIN CANCEL DDL JOBS ${this.#job?.id}`);
    return rows[0]?.['RESULT'] === 'successful';
  }

  async finish(): Promise<SqlResult> {
    await this[Symbol.asyncDispose]();
    const limits = { deadline: deadlineAfter(this.#clock, this.#timeoutMs), signal: this.#signal };
    return await waitWithin(this.#step!.result(), this.#clock, limits, () => this.#late('end'));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isReleased = true;
    this.state = undefined;
    await Promise.all(this.#connections.splice(0).map((connection) => connection.close()));
  }

  /** Lets the job take one step. */
  async #advance(previous: readonly Session[]): Promise<void> {
    const hasEnded = this.#step !== undefined && this.state === undefined;
    if (!hasEnded) await this.#useTable(this.#connections[2]!);
    for (const session of previous) await this.#useTable(session);
    if (hasEnded) return;
    await this.#handOver();
    this.#step ??= this.#session.start(this.#statement, { timeoutMs: Infinity });
    const job = await this.#nextStep(previous);
    this.state = job && (changedState(job, this.#job) ?? this.state ?? 'none');
    this.#job = job;
    if (this.state === undefined) return;
    this.#passed.push(this.state);
    await this.#pause(loadMs);
  }

  /** Waits for the job's next version. Only responses decide what is sent, so that a recording can be replayed. */
  async #nextStep(previous: readonly Session[]): Promise<WaitingJob | undefined> {
    for (let polls = 1; ; polls++) {
      await this.#pause(pollMs);
      if (this.#step?.ended === true) return undefined;
      if (this.#clock.monotonic() >= this.#deadline) throw this.#late('reach its next step');
      const job = await this.#poll();
      if (job !== undefined && job.version !== this.#job?.version) return job;
      if (job !== undefined && polls % stalePolls === 0) await this.#replaceStaleHolder(previous);
    }
  }

  async #replaceStaleHolder(previous: readonly Session[]): Promise<void> {
    await this.#useTable(this.#connections[2]!);
    // If the job has moved meanwhile, the new transaction may have its new version, and must not become the holder.
    if ((await this.#poll())?.version !== this.#job?.version) {
      await this.#query(this.#connections[2]!, 'COMMIT');
      return;
    }
    for (const session of previous) await this.#useTable(session);
    await this.#handOver();
  }

  async #handOver(): Promise<void> {
    const [holder] = this.#connections.splice(1, 1);
    this.#connections.push(holder!);
    await this.#query(holder!, 'COMMIT');
  }

  /** Begins a transaction, and takes the table's metadata lock under the node's current schema version. */
  async #useTable(client: Session | SqlConnection): Promise<void> {
    await this.#query(client, 'BEGIN');
    try {
      await this.#query(client, `SELECT 1 FROM ${this.#table.map(quoteName).join('.')} LIMIT 0`);
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      // The node loaded a version between the two statements.
      if (error.class === 'schema-changed' && this.#clock.monotonic() < this.#deadline) return this.#useTable(client);
      // The change has renamed the table, which is its last step.
      if (error.errno !== noSuchTable || this.#step === undefined) throw error;
    }
  }

  async #poll(): Promise<WaitingJob | undefined> {
    return waitingJobOf(await this.#query(this.#connections[0]!, waitingJobQuery, this.#table));
  }

  #query(client: Session | SqlConnection, statement: string, parameters?: readonly string[]): Promise<SqlResult> {
    return client.query(statement, {
      parameters,
      timeoutMs: this.#timeoutMs,
      ...(this.#signal && { signal: this.#signal }),
    });
  }

  /** A replay needs only the responses that are due. */
  #pause(ms: number): Promise<void> {
    return this.#server.hasRecorded === undefined
      ? this.#clock.sleep(ms, this.#signal)
      : new Promise((resolve) => this.#clock.nextTurn(resolve));
  }

  #late(goal: string): SessionError {
    return this.#error(
      `the schema change did not ${goal} within ${this.#timeoutMs} ms; an open transaction that has used ${this.#table[1]} blocks it, or the job is queued, slow or stuck`,
    );
  }

  #error(problem: string): SessionError {
    return new SessionError(this.#session.name, problem);
  }
}
