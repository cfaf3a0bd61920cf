import type { SqlProduct } from '@tikv-client/sql-session';
import { queriesOf, statementOf } from './statements.js';
import { Tables } from './tables.js';
import { scanOf } from './test-case.js';
import type { Control, Read, SessionName, Step, TestCase, Write } from './test-case.js';

/** A statement, and what the checks need to know about it. */
export interface Line {
  readonly session: string;
  readonly sql: string;
  readonly role:
    | 'setting'
    | 'control'
    | 'read'
    | 'write'
    | 'constraint'
    | 'table-check'
    | 'hold'
    | 'change'
    | 'definition';
  /** The step of the case that it belongs to. */
  readonly step?: { readonly kind: string } | undefined;
  /** For a read, the same query as a table scan. */
  readonly scan?: string | undefined;
}

/** The SQL of a case. */
export interface Script {
  readonly setup: readonly string[];
  readonly lines: readonly Line[];
}

/** Writes the SQL of a case. The replay comes first, so that each result can be checked against earlier ones. */
export function scriptOf(testCase: TestCase, product: SqlProduct): Script {
  const tables = new Tables(testCase, 'original');
  const copies = new Tables(testCase, 'copy');
  const writer = new LineWriter(tables, testCase, product);
  for (const step of testCase.steps) writer.add(step);
  const replay = (testCase.hasReplay ? writer.surviving : []).flatMap((step) =>
    linesOf(copies, step, testCase)
      .slice(0, 1)
      .map((line): Line => ({ ...line, session: 'replay' })),
  );
  const lines = [...withoutRepeatedReads(replay), ...writer.lines];
  const settings = [...new Set(lines.map(({ session }) => session))].flatMap((session): Line[] => {
    const level = session === 'reader' ? 'REPEATABLE READ' : testCase.level;
    return level === undefined
      ? []
      : [{ session, role: 'setting', sql: `SET SESSION TRANSACTION ISOLATION LEVEL ${level}` }];
  });
  const used = testCase.hasReplay ? [tables, copies] : [tables];
  return {
    setup: used.flatMap((one) => [...one.create(), ...one.fill()]),
    lines: [...settings, ...lines],
  };
}

export function tableCheckOf(product: SqlProduct, table: string): string {
  return `${product === 'tidb' ? 'ADMIN ' : ''}CHECK TABLE ${table}`;
}

/** The replay skips a read of a whole index, because the scans of the whole table cover the same rows. */
function isReplayed({ session, path, where }: Read): boolean {
  return session === 'writer' && (path === 'scan' || where.length > 0);
}

function withoutRepeatedReads(lines: readonly Line[]): Line[] {
  const sinceWrite = new Set<string>();
  return lines.filter(({ role, sql }) => {
    if (role === 'write') sinceWrite.clear();
    const isNew = !sinceWrite.has(sql);
    sinceWrite.add(sql);
    return isNew;
  });
}

function linesOf(tables: Tables, step: Read | Write, { isSorted }: TestCase): Line[] {
  if (!tables.all.includes(step.table)) return [];
  if (step.kind !== 'read') return [{ session: 'writer', role: 'write', sql: statementOf(tables, step), step }];
  const queries = queriesOf(tables, step, isSorted);
  return queries.map((sql) => ({ session: step.session, role: 'read', sql, step, scan: queries[0] }));
}

/** Turns steps into lines. It drops a step that is invalid where it is, such as a savepoint outside a transaction. */
class LineWriter {
  readonly lines: Line[] = [];
  /** The writer's statements that no rollback has undone. */
  readonly surviving: (Read | Write)[] = [];
  readonly #tables: Tables;
  readonly #case: TestCase;
  readonly #product: SqlProduct;
  /** The writer's open transaction, as positions in `surviving`. */
  #transaction: { readonly start: number; savepoint?: number } | undefined;
  #hasSnapshot = false;

  constructor(tables: Tables, testCase: TestCase, product: SqlProduct) {
    this.#tables = tables;
    this.#case = testCase;
    this.#product = product;
  }

  add(step: Step): void {
    const tables = this.#tables;
    const send = (session: SessionName, role: Line['role'], sql: string): void =>
      void this.lines.push({ session, role, sql, step });
    switch (step.kind) {
      case 'control':
        if (this.#apply(step.sql)) send('writer', 'control', step.sql);
        return;
      case 'snapshot':
        this.#hasSnapshot = true;
        send('reader', 'control', 'BEGIN');
        for (const line of linesOf(tables, scanOf('reader', 't'), this.#case)) this.lines.push({ ...line, step });
        return;
      case 'constraints':
        for (const sql of tables.violationQueries()) send('writer', 'constraint', sql);
        return;
      case 'table-check':
        if (!tables.has('table-check')) return;
        if (this.#apply('COMMIT')) send('writer', 'control', 'COMMIT');
        if (this.#hasSnapshot) send('reader', 'control', 'COMMIT');
        for (const table of tables.all) send('writer', 'table-check', tableCheckOf(this.#product, table));
        return;
      case 'read':
      case 'insert':
      case 'update':
      case 'delete':
        this.lines.push(...linesOf(tables, step, this.#case));
        if (step.kind !== 'read' || isReplayed(step)) this.surviving.push(step);
    }
  }

  /** Tracks the writer's transaction, and returns whether the statement is valid now. */
  #apply(sql: Control): boolean {
    const transaction = this.#transaction;
    if (transaction === undefined) {
      if (sql === 'BEGIN') this.#transaction = { start: this.surviving.length };
      return sql === 'BEGIN';
    }
    switch (sql) {
      case 'BEGIN':
        return false;
      case 'SAVEPOINT p':
        if (this.#tables.has('savepoints')) transaction.savepoint = this.surviving.length;
        return transaction.savepoint !== undefined;
      case 'ROLLBACK TO SAVEPOINT p':
        if (transaction.savepoint !== undefined) this.surviving.length = transaction.savepoint;
        return transaction.savepoint !== undefined;
      case 'ROLLBACK':
      case 'COMMIT':
        if (sql === 'ROLLBACK') this.surviving.length = transaction.start;
        this.#transaction = undefined;
        return true;
    }
  }
}
