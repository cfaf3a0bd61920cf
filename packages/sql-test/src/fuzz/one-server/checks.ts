import { describeOutcome, describeValue } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { ErrorClass, SqlResult, StepOutcome } from '@tikv-client/sql-session';
import type { Line } from './script.js';

/** The rules that hold on any correct server with one writer, by the name that starts a signature. */
export const rules = {
  snapshot: "The reader's snapshot stays the same, through every index",
  index: 'A read through an index equals a table scan',
  rollback: 'Rolled-back writes and failed statements leave no trace',
  constraint: 'No row violates a constraint',
  replay: 'The surviving statements have the same results in autocommit on a plain copy of the table',
  'table-check': "The server's table check passes",
  rows: 'During and after a schema change, a read returns the rows that the writes have left',
  definition: "A schema change that fails or is cancelled leaves the table's definition as it was",
  error: 'A valid statement succeeds, or violates a constraint',
} as const;

/** A line that has run. */
export interface Executed extends Line {
  readonly outcome: StepOutcome;
}

export interface Violation {
  readonly check: keyof typeof rules;
  readonly line: Executed;
  /** The correct result, in schedule syntax. */
  readonly expected: string;
  /** The earlier line that had the expected result, if the check compares two. */
  readonly reference?: Executed;
  /** Whether a correct server may return the expected rows in another order, unless the query sorts them. */
  readonly hasOpenOrder?: boolean;
  /** The server's error, for the check `error`. */
  readonly error?: SqlError;
}

/** With these errors, a server declines a statement that it does not support or has no capacity for. */
const declining: ReadonlySet<ErrorClass> = new Set(['statement', 'busy', 'limit', 'schema-changed', 'interrupted']);

/**
 * Returns the first violation in a run. If the server declined a statement before that, returns its error, because the
 * state of the transaction is then unknown.
 */
export function checkRun(lines: readonly Executed[]): Violation | SqlError | undefined {
  const versions = new Versions();
  const replayed = new Map<Line['step'], Executed>();
  for (const line of lines) {
    const { outcome, role, session, step } = line;
    if (!outcome.ok) {
      const { error } = outcome;
      if (!(error instanceof SqlError)) throw error;
      if (declining.has(error.class)) return error;
      if (role === 'table-check') return { check: role, line, expected: 'done' };
      if (role !== 'write') return { check: 'error', line, error, expected: 'done' };
      if (error.class !== 'constraint') return { check: 'error', line, error, expected: 'done or error constraint' };
    } else if (role === 'constraint' && outcome.result.rows.length > 0)
      return { check: role, line, expected: 'no rows' };
    else if (role === 'table-check' && outcome.result.rows.some(reportsDamage))
      return checkTableReport(line, outcome.result);

    if (session === 'replay') {
      if (step !== undefined) replayed.set(step, line);
      continue;
    }
    const violation = versions.add(line) ?? compare('replay', line, replayed.get(step));
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/** One state of the data, with the latest read of each query in it. */
type Version = Map<string | undefined, Executed>;

/**
 * Tracks which version of the data each session must see, without evaluating any SQL. A successful write starts a new
 * version, and a rollback returns to an earlier one. Within a version, a query has one result.
 */
class Versions {
  #current: Version = new Map();
  /** The committed version, while the writer's transaction is open. */
  #atBegin: Version | undefined;
  #atSavepoint: Version | undefined;
  #snapshot: Version | undefined;

  add(line: Executed): Violation | undefined {
    const { role, session, sql, outcome } = line;
    if (role === 'read') return this.#read(line);
    if (role === 'write') {
      if (outcome.ok) this.#current = new Map();
    } else if (role === 'control' && session === 'reader')
      this.#snapshot = sql === 'BEGIN' ? this.#committed : undefined;
    else if (role === 'control') this.#control(sql);
    return undefined;
  }

  get #committed(): Version {
    return this.#atBegin ?? this.#current;
  }

  #control(sql: string): void {
    if (sql === 'BEGIN') this.#atBegin = this.#current;
    else if (sql.startsWith('SAVEPOINT')) this.#atSavepoint = this.#current;
    else if (sql.startsWith('ROLLBACK TO')) this.#current = this.#atSavepoint!;
    else {
      if (sql === 'ROLLBACK') this.#current = this.#committed;
      this.#atBegin = undefined;
    }
  }

  #read(line: Executed): Violation | undefined {
    const version = line.session === 'reader' ? (this.#snapshot ?? this.#committed) : this.#current;
    const earlier = version.get(line.scan);
    version.set(line.scan, line);
    const check = version !== this.#current ? 'snapshot' : line.sql !== line.scan ? 'index' : 'rollback';
    return compare(check, line, earlier);
  }
}

function compare(check: Violation['check'], line: Executed, reference: Executed | undefined): Violation | undefined {
  if (reference === undefined || contentOf(line.outcome) === contentOf(reference.outcome)) return undefined;
  const hasOpenOrder = new Set(rowsOf(reference.outcome)).size > 1;
  return { check, line, reference, expected: expectationOf(reference.outcome), hasOpenOrder };
}

/** A valid outcome in schedule syntax. A statement that violates several constraints may report any of them. */
export function expectationOf(outcome: StepOutcome): string {
  const isViolation = !outcome.ok && outcome.error instanceof SqlError && outcome.error.class === 'constraint';
  return isViolation ? 'error constraint' : describeOutcome(outcome);
}

function contentOf(outcome: StepOutcome): string {
  const rows = rowsOf(outcome);
  return rows.length === 0 ? expectationOf(outcome) : rows.toSorted().join('\n');
}

function rowsOf(outcome: StepOutcome): string[] {
  return outcome.ok ? outcome.result.rows.map((row) => Object.values(row).map(describeValue).join()) : [];
}

/** Checks the result of CHECK TABLE. */
export function checkTableReport(line: Executed, { rows }: SqlResult): Violation | undefined {
  const expected = "($table, 'check', 'status', 'OK')";
  return rows.some(reportsDamage) ? { check: 'table-check', line, expected } : undefined;
}

function reportsDamage({ Msg_type: type, Msg_text: text }: SqlResult['rows'][number]): boolean {
  return /^error$/i.test(String(type)) || (type === 'status' && text !== 'OK');
}
