import type { Clock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer, SqlValue } from '@tikv-client/sql-session';
import { describeValue, fillIn } from '../syntax/literal.js';
import type { QueryLine } from '../syntax/parse-schedule.js';
import { renameSchemas } from './analyze-lines.js';
import { implicitCollation, queryWithCollation, resolveCollation, sessionStatement } from './collation.js';
import { savedWith } from './global-variables.js';
import { rejectionOf, SandboxError } from './plan-sandbox.js';
import type { SandboxPlan } from './plan-sandbox.js';

export interface SandboxParts {
  readonly server: SqlServer;
  readonly plan: SandboxPlan;
  /** The test's own schema. The caller creates and drops it. */
  readonly database: string;
  /** A name that no other schema on the server starts with. */
  readonly uniqueName: string;
  readonly clock: Clock;
  /**
   * Receives each statement that will drop a schema or restore a global variable, before the schema is created or the
   * variable is set. Only `close` rolls back XA transactions, because that needs retries.
   */
  readonly onUndo?: ((statement: string) => void) | undefined;
}

/** Names that the harness generates. They differ from run to run, and no other schema starts with one. */
const generatedName = /^(?:th_[a-z0-9]+_\w+|schedule_\d+_\d+|orders_\d+)$/;
const unknownSchema = 1049;
const unknownVariable = 1193;
const sessionVariable = 1238;
const unknownXid = 1397;
const undoTimeoutMs = 20_000;

/**
 * Applies a plan during one run of a schedule. It maps the schedule's schema names to temporary names in statements,
 * and back in text from the server. Afterwards it undoes the changes.
 */
export class Sandbox {
  /** The schema in which sessions start. */
  readonly startDatabase: string;
  readonly #parts: SandboxParts;
  /** The real schema names, keyed by their lower-case names in the schedule. */
  readonly #realNames = new Map<string, string>();
  readonly #shownNames = new Map<string, string>();
  readonly #undo: string[] = [];
  #collation: string | undefined;

  constructor(parts: SandboxParts) {
    this.#parts = parts;
    const { plan, database, uniqueName } = parts;
    const isGenerated = generatedName.test(database);
    if (isGenerated) this.#shownNames.set(database, '$schema');
    for (const [at, { name, role }] of plan.schemas.entries()) {
      const real = role === 'home' ? database : `${isGenerated ? database : uniqueName}_${at + 1}`;
      this.#realNames.set(name.toLowerCase(), real);
      if (isGenerated || role !== 'home') this.#shownNames.set(real, name);
    }
    this.startDatabase = this.#realNames.get(plan.startSchema?.toLowerCase() ?? '') ?? database;
  }

  /** The test's own schema and the other temporary ones, each with the schedule's name for it, if it has one. */
  get schemas(): readonly { readonly real: string; readonly written: string | undefined }[] {
    const { plan, database } = this.#parts;
    const named = plan.schemas.map(({ name }) => ({ real: this.#realNames.get(name.toLowerCase())!, written: name }));
    return named.some(({ real }) => real === database) ? named : [{ real: database, written: undefined }, ...named];
  }

  /** The statements to run on each connection that runs the schedule's lines. They are known after `open`. */
  get prepare(): readonly string[] {
    return this.#collation === undefined ? [] : [sessionStatement(this.#collation)];
  }

  /**
   * Applies the schedule's collation, creates the schemas that it expects to exist, and saves the global variables that
   * it sets. Rejects with CollationError if the server lacks the collation.
   */
  async open(signal: AbortSignal | undefined): Promise<void> {
    const { server, plan, database } = this.#parts;
    const collation = await resolveCollation(server, plan.collation, signal);
    this.#collation = collation;
    // A recording that was made without the sandbox, or with real schemas, lacks some of these steps.
    const isAvailable = (statement: string): boolean => server.hasRecorded?.(statement, 'sandbox') ?? true;
    const schemas = plan.schemas
      .map(({ name, role }) => ({ real: this.#realNames.get(name.toLowerCase()) ?? '', role }))
      .filter(({ real, role }) => role !== 'home' && isAvailable(`DROP DATABASE IF EXISTS ${real}`));
    const globals = savedWith(plan.globals.map(({ name }) => name)).filter((name) =>
      isAvailable(`SELECT @@GLOBAL.${name}`),
    );
    const xids = plan.preparedXids.filter((xid) => isAvailable(`XA START ${xid}`));
    if (schemas.length + globals.length + xids.length === 0 && collation === undefined) return;
    await using connection = await server.connect({ name: 'sandbox', signal });
    if (collation !== undefined)
      await queryWithCollation(
        server,
        connection,
        `ALTER DATABASE ${database} COLLATE ${collation}`,
        collation,
        signal,
      );
    const options =
      collation === undefined ? `CHARACTER SET utf8mb4 COLLATE ${implicitCollation}` : `COLLATE ${collation}`;
    for (const { real, role } of schemas) {
      this.#undoWith(`DROP DATABASE IF EXISTS ${real}`);
      if (role === 'existing') await connection.query(`CREATE DATABASE ${real} ${options}`, { signal });
    }
    for (const name of globals) {
      const value = await readGlobal(connection, name, signal);
      if (value !== undefined) this.#undoWith(`SET GLOBAL ${name} = ${value}`);
    }
    // Check that each XA id is free: XA START fails with error 1440 if another client uses it. The schedule could
    // otherwise commit or roll back that client's transaction.
    for (const xid of xids)
      for (const verb of ['START', 'END', 'ROLLBACK']) await connection.query(`XA ${verb} ${xid}`, { signal });
    this.#undo.push(...xids.map((xid) => `XA ROLLBACK ${xid}`));
  }

  /**
   * Returns the SQL to send for a line. Throws SandboxError if it would kill a connection for which `isOwn` is false.
   */
  statementOf(
    line: QueryLine & { readonly session?: string },
    values: ReadonlyMap<string, SqlValue>,
    isOwn: (serverId: number) => boolean,
  ): string {
    const { analyses, uncheckedIds } = this.#parts.plan;
    for (const [, name = ''] of /\bkill\b/i.test(line.sql) ? line.sql.matchAll(/\$(\w+)/g) : [])
      if (uncheckedIds.has(name) && !isOwn(Number(values.get(name))))
        throw new SandboxError(rejectionOf(line, 'kill', `$${name} is not the id of a session of this schedule`));
    const analysis = analyses.get(line.sql);
    if (analysis === undefined) throw new RangeError(`line ${line.number} is not part of the sandbox plan`);
    const mapped = fillIn(renameSchemas(analysis, this.#realNames), values);
    const { hasRecorded } = this.#parts.server;
    if (hasRecorded === undefined) return mapped;
    // A recording that was made with real schemas contains the statement as it is written. One that was made by a
    // release up to 0.4 has its hints as they are written.
    const forms = [line.sql, renameSchemas(analysis, this.#realNames, false)].map((sql) => fillIn(sql, values));
    return forms.find((sql) => sql !== mapped && hasRecorded(sql, line.session ?? 'observer')) ?? mapped;
  }

  /** Replaces the temporary schema names in a text from the server with the schedule's names for them. */
  readonly shown = (text: string): string => text.replaceAll(/\w+/g, (word) => this.#shownNames.get(word) ?? word);

  /** Undoes the changes, last first. Never rejects: it returns the steps that failed. */
  async close(): Promise<string[]> {
    const failures: string[] = [];
    for (const statement of this.#undo.splice(0).toReversed())
      try {
        await this.#runUndo(statement);
      } catch (error) {
        failures.push(describeCleanupFailure(statement, error));
      }
    return failures;
  }

  /** A separate method, because esbuild compiles `using` inside a loop so that later iterations rethrow an earlier error. */
  async #runUndo(statement: string): Promise<void> {
    await using connection = await this.#parts.server.connect({ name: 'sandbox' });
    if (statement.startsWith('XA ')) await this.#rollBack(connection, statement);
    else await connection.query(statement, { timeoutMs: undoTimeoutMs });
  }

  /**
   * Rolls back an XA transaction. The server releases it shortly after its connection closes, and until then other
   * connections cannot see its id.
   */
  async #rollBack(connection: SqlConnection, statement: string): Promise<void> {
    for (let attempt = 0; attempt < 10; attempt++) {
      try {
        await connection.query(statement, { timeoutMs: undoTimeoutMs });
        return;
      } catch (error) {
        // A transaction without writes has been rolled back with its connection.
        if (error instanceof SqlError && error.sqlState.startsWith('XA1')) return;
        if (!(error instanceof SqlError) || error.errno !== unknownXid) throw error;
      }
      await this.#parts.clock.sleep(20);
    }
  }

  #undoWith(statement: string): void {
    this.#undo.push(statement);
    this.#parts.onUndo?.(statement);
  }
}

/** Drops a temporary schema. Never rejects: it returns the failure, if there is one. */
export async function dropSchema(server: SqlServer, database: string): Promise<string[]> {
  const statement = `DROP DATABASE IF EXISTS ${database}`;
  try {
    await using connection = await server.connect({ name: 'cleaner' });
    try {
      await connection.query(statement, { timeoutMs: undoTimeoutMs });
    } catch (error) {
      // A read-only server rejects the statement even if the schema was never created.
      if (!(error instanceof SqlError && (await isAbsent(connection, database)))) throw error;
    }
    return [];
  } catch (error) {
    return [describeCleanupFailure(statement, error)];
  }
}

async function isAbsent(connection: SqlConnection, database: string): Promise<boolean> {
  try {
    await connection.query(`USE ${database}`, { timeoutMs: undoTimeoutMs });
    return false;
  } catch (error) {
    return error instanceof SqlError && error.errno === unknownSchema;
  }
}

function describeCleanupFailure(statement: string, error: unknown): string {
  return `${statement}: ${error instanceof SqlError ? `error ${error.errno}: ${error.serverMessage}` : String(error)}`;
}

/**
 * Reads a global variable as a SQL literal. Returns undefined if the server has no such variable. Setting it then fails too, so there is nothing to restore.
 */
async function readGlobal(
  connection: SqlConnection,
  name: string,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  if (!/^[\w.]+$/.test(name)) return undefined;
  try {
    const { columns, rows, kinds } = await connection.query(`SELECT @@GLOBAL.${name}`, { signal });
    const [column = ''] = columns;
    const value = rows[0]?.[column];
    if (value === undefined) return undefined;
    return kinds?.[column] === 'decimal' ? String(value) : describeValue(value);
  } catch (error) {
    if (error instanceof SqlError && (error.errno === unknownVariable || error.errno === sessionVariable))
      return undefined;
    throw error;
  }
}
