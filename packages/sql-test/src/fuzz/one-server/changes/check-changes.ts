import { describeOutcome } from '@tikv-client/sql-schedule/internal';
import type { ErrorClass, SqlError, SqlResult, SqlValue } from '@tikv-client/sql-session';
import { checkTableReport } from '../checks.js';
import type { Executed, Violation } from '../checks.js';
import { partitionSize } from './change-case.js';
import type { Part, Row, Value, Write } from './change-case.js';
import type { ChangeLine, ChangeScript } from './change-script.js';
import { partsAfter } from './definition.js';
import type { Change } from './definition.js';
import { apply, conflictsOf, matches, valueOf, violates } from './model.js';

/** `ambiguous`: a correct server has several choices, so the rest of the run cannot be checked. */
type Verdict = Violation | SqlError | 'ambiguous' | undefined;

/** Every statement is valid, so only these errors mean that the server declines it. */
const declining: ReadonlySet<ErrorClass> = new Set(['busy', 'limit', 'schema-changed', 'interrupted']);
const unsupported: ReadonlySet<number> = new Set([1064, 1142, 1227, 1235, 8121, 8200]);
const [unknownColumn, unknownIndex, truncated] = [1054, 1176, 1265];
/** The errors with which a change reports a row that its new definition does not allow. */
const badRow: ReadonlySet<number> = new Set([1048, 1062, 1138, 1264, truncated, 1406, 1452, 1690, 3819, 4025]);
/** TiDB reports both unsupported changes and its own failures as error 1105. */
const internalFailure = /runtime error|panic|assert|should never|internal error/i;

/** Returns the first violation in the lines that have run, or the error with which the server declined one before that. */
export function checkChanges(script: ChangeScript, executed: readonly Executed[]): Violation | SqlError | undefined {
  const checker = new ChangeChecker(script);
  for (const [at, line] of executed.entries()) {
    const verdict = checker.add(script.lines[at]!, line);
    if (verdict !== undefined) return verdict === 'ambiguous' ? undefined : verdict;
  }
  return undefined;
}

/**
 * Follows a run with a model of the table. During a change, a constraint that both definitions have must hold, and one
 * that only one of them has may reject a write.
 */
class ChangeChecker {
  #rows: readonly Row[];
  #parts: readonly Part[];
  /** The rows when the change entered its state. */
  #snapshot: readonly Row[] = [];
  #pending: Change | undefined;
  /** Whether a row has violated the new definition at any time during the change, which may then fail. */
  #hasBadRow = false;
  /** The definition before the latest change, until that change succeeds. */
  #definition: Executed | undefined;
  #hasFailed = false;

  constructor({ rows, parts }: ChangeScript) {
    this.#rows = rows;
    this.#parts = parts;
  }

  add({ write, read, change }: ChangeLine, line: Executed): Verdict {
    const { role, outcome } = line;
    if (change !== undefined && change !== this.#pending) [this.#pending, this.#hasBadRow] = [change, false];
    if (this.#pending !== undefined) this.#hasBadRow ||= this.#violatesAny(partsAfter(this.#parts, this.#pending));
    if (role === 'hold') this.#snapshot = this.#rows;
    const error = outcome.ok ? undefined : (outcome.error as SqlError);
    // TiDB reports any rejected change as `schema-changed` if another schema has changed meanwhile.
    const isRejected = role === 'change' && error?.class === 'schema-changed';
    if (error !== undefined && declining.has(error.class) && !isRejected) return error;
    if (role === 'change') return this.#end(change!, line, error);
    if (write !== undefined) return this.#write(write, line, error);
    if (!outcome.ok) {
      // The read names an index or a column that may not exist at this moment.
      const lacksColumn = read?.columns.some((name) => !this.#certain.some((part) => part.name === name)) === true;
      const isMissing = error!.errno === unknownIndex || (error!.errno === unknownColumn && lacksColumn);
      return read !== undefined && isMissing ? undefined : failed(line, error!);
    }
    if (read !== undefined) return this.#read(read, line, outcome.result);
    if (role === 'table-check') return checkTableReport(line, outcome.result);
    return role === 'definition' ? this.#compareDefinition(line) : undefined;
  }

  /** The parts that the table has for certain. */
  get #certain(): readonly Part[] {
    return this.#parts.filter(({ name }) => this.#pending?.removed.includes(name) !== true);
  }

  get #possible(): readonly Part[] {
    return [...this.#parts, ...(this.#pending?.added ?? [])];
  }

  /** The rows that exist for certain. Those of a partition that is being emptied vanish in one of the states. */
  #surviving(rows: readonly Row[]): readonly Row[] {
    return this.#pending?.emptiesFirstPartition === true ? rows.filter(({ id }) => id! >= partitionSize) : rows;
  }

  #violatesAny(parts: readonly Part[]): boolean {
    return this.#rows.some((row) => violates(row, this.#rows, parts));
  }

  #write(write: Write, line: Executed, error: SqlError | undefined): Verdict {
    const resolves = write.kind === 'replace' || write.kind === 'upsert';
    const conflicts = resolves ? conflictsOf(write.row, this.#surviving(this.#rows), this.#certain) : [];
    const isUncertain = resolves && conflictsOf(write.row, this.#rows, this.#possible).length > conflicts.length;
    if (isUncertain || (write.kind === 'upsert' && conflicts.length > 1)) return 'ambiguous';
    const { rows, touched } = apply(write, this.#rows, conflicts);
    if (error === undefined) {
      this.#rows = rows;
      const isForbidden = touched.some((row) => violates(row, this.#surviving(rows), this.#certain));
      return isForbidden ? { check: 'constraint', line, expected: 'error constraint' } : undefined;
    }
    // An upsert may check the row that it does not insert.
    const mayFail =
      touched.some((row) => violates(row, rows, this.#possible)) ||
      (write.kind === 'upsert' && violates(write.row, [], this.#possible));
    if (mayFail && (error.class === 'constraint' || error.errno === truncated)) return undefined;
    return failed(line, error, mayFail ? 'done or error constraint' : 'done');
  }

  #read({ columns, where, isSnapshot }: NonNullable<ChangeLine['read']>, line: Executed, result: SqlResult): Verdict {
    const all = isSnapshot ? this.#snapshot : this.#rows;
    const actual = result.rows.map((row) => result.columns.map((name) => numberOf(row[name])));
    const answers = [all, this.#surviving(all)].map((rows) =>
      rows
        .filter((row) => matches(row, where))
        .toSorted((a, b) => a.id! - b.id!)
        .map((row) => columns.map((column) => valueOf(row, column, this.#possible))),
    );
    const contentOf = (rows: readonly (readonly Value[])[]): string => rows.map(describeRow).toSorted().join();
    if (answers.some((rows) => contentOf(rows) === contentOf(actual))) return undefined;
    const expected = [...new Set(answers.map(describeRows))].join(' or ');
    return { check: 'rows', line, expected, hasOpenOrder: answers[0]!.length > 1 };
  }

  #end(change: Change, line: Executed, error: SqlError | undefined): Verdict {
    const surviving = this.#surviving(this.#rows);
    this.#pending = undefined;
    this.#hasFailed = error !== undefined;
    if (error !== undefined) {
      const isInternal = error.class === 'corruption' || internalFailure.test(error.serverMessage);
      return isInternal || (badRow.has(error.errno) && !this.#hasBadRow)
        ? { check: 'error', line, error, expected: this.#hasBadRow ? 'done or error constraint' : 'done' }
        : undefined;
    }
    this.#parts = partsAfter(this.#parts, change);
    this.#rows = surviving.map(({ x, y, ...row }) => ({
      ...row,
      ...(x !== undefined && !change.removed.includes('x') && { x }),
      ...(y !== undefined && !change.removed.includes('y') && { y }),
    }));
    return this.#violatesAny(this.#parts) ? { check: 'constraint', line, expected: 'error constraint' } : undefined;
  }

  /** The two lines of a `definition` step surround a change. */
  #compareDefinition(line: Executed): Verdict {
    const reference = this.#definition;
    this.#definition = line;
    if (reference === undefined || reference.step !== line.step || !this.#hasFailed) return undefined;
    if (definitionOf(reference) === definitionOf(line)) return undefined;
    return { check: 'definition', line, reference, expected: '($table, $definition)' };
  }
}

/** The result of SHOW CREATE TABLE. The order of the indexes has no meaning, and TiDB's rollback can change it. */
function definitionOf({ outcome }: Executed): string {
  const lines = describeOutcome(outcome).split(/,?\\n/);
  const isIndex = (line: string): boolean => line.includes(' KEY ');
  return [...lines.filter((line) => !isIndex(line)), ...lines.filter(isIndex).toSorted()].join();
}

function failed(line: Executed, error: SqlError, expected = 'done'): Verdict {
  if (unsupported.has(error.errno)) return error;
  return line.role === 'table-check' ? { check: line.role, line, expected } : { check: 'error', line, error, expected };
}

/** A value that is not a plain integer never equals one of the model. */
function numberOf(value: SqlValue | undefined): Value {
  return value === null ? null : /^-?\d+$/.test(String(value)) ? Number(value) : NaN;
}

function describeRow(row: readonly Value[]): string {
  return `(${row.map((value) => value ?? 'NULL').join(', ')})`;
}

function describeRows(rows: readonly (readonly Value[])[]): string {
  return rows.length === 0 ? 'no rows' : rows.map(describeRow).join(', ');
}
