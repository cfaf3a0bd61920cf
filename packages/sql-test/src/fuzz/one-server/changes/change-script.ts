import { describeHold } from '@tikv-client/sql-schedule/internal';
import type { SqlProduct } from '@tikv-client/sql-session';
import type { FuzzFeature } from '../features.js';
import { tableCheckOf } from '../script.js';
import type { Line, Script } from '../script.js';
import { baseColumns, forbidden, partitionSize } from './change-case.js';
import type { BaseColumn, ChangeCase, ChangeStep, Condition, Part, Read, Row, Value, Write } from './change-case.js';
import { Definition } from './definition.js';
import type { Change } from './definition.js';
import { violates } from './model.js';

/** A line, and what the model needs to know about it. */
export interface ChangeLine extends Line {
  readonly write?: Write;
  /** `isSnapshot`: it sees the rows that the table had when the change entered its state. */
  readonly read?: Read & { readonly isSnapshot: boolean };
  /** The change that a `hold` advances, or that a `change` line runs to its end. */
  readonly change?: Change;
}

export interface ChangeScript extends Script {
  readonly lines: readonly ChangeLine[];
  readonly parts: readonly Part[];
  readonly rows: readonly Row[];
}

/** The session on the previous schema. */
export const previousSession = 'old';

/** Writes the SQL of a case. */
export function changeScriptOf(testCase: ChangeCase, product: SqlProduct): ChangeScript {
  return new ScriptWriter(testCase, product).script();
}

class ScriptWriter {
  readonly #case: ChangeCase;
  readonly #product: SqlProduct;
  readonly #definition: Definition;
  readonly #lines: ChangeLine[] = [];

  constructor(testCase: ChangeCase, product: SqlProduct) {
    this.#case = testCase;
    this.#product = product;
    this.#definition = new Definition(testCase);
  }

  script(): ChangeScript {
    const { initial: parts, all, create, changes } = this.#definition;
    for (const [number, change] of changes.entries())
      this.#addChange(
        change,
        this.#case.steps.filter((step) => step.change === number && this.#isPossible(step, change)),
      );
    const stored = parts.flatMap((part) => (part.kind === 'extra' && !part.isGenerated ? part.name : []));
    const rows: Row[] = [];
    for (const row of this.#case.rows.map((one) => this.#rowOf(one)))
      if (!violates(row, rows, parts))
        rows.push({ ...row, ...Object.fromEntries(stored.map((name) => [name, 50 + row.id!])) });
    const parent = [
      'CREATE TABLE p (id INT PRIMARY KEY)',
      `INSERT INTO p VALUES (${Array.from({ length: forbidden }, (_, id) => id).join('), (')})`,
    ];
    const setup = [
      ...(all.some(({ kind }) => kind === 'foreign-key') ? parent : []),
      create,
      ...(rows.length === 0 ? [] : [`INSERT ${into(rows, [...baseColumns, ...stored])}`]),
    ];
    return { setup, lines: [...this.#levelLine(), ...this.#lines], parts, rows };
  }

  #levelLine(): ChangeLine[] {
    const { isReadCommitted } = this.#case;
    const previous = this.#lines.filter(({ session }) => session === previousSession);
    if (!previous.some(({ read }) => isReadCommitted || read?.isSnapshot === true)) return [];
    const sql = `SET SESSION TRANSACTION ISOLATION LEVEL ${isReadCommitted ? 'READ COMMITTED' : 'REPEATABLE READ'}`;
    return [{ session: previousSession, role: 'setting', sql }];
  }

  #has(feature: FuzzFeature): boolean {
    return this.#case.features.includes(feature);
  }

  #isPossible(step: ChangeStep, change: Change | undefined): boolean {
    const exists = (name: string): boolean => this.#definition.all.some((part) => part.name === name);
    switch (step.kind) {
      case 'read':
        return step.columns.every(exists) && (step.path === 'scan' || step.path === 'optimizer' || exists(step.path));
      case 'cancel':
        return change !== undefined && this.#has('cancelled-changes') && this.#has('schema-states');
      case 'definition':
        return change !== undefined;
      case 'table-check':
        return this.#has('table-check');
      case 'insert':
      case 'replace':
      case 'upsert':
      case 'update':
      case 'delete':
        return true;
    }
  }

  /** Without states, the statements of the states run before the change. */
  #addChange(change: Change | undefined, steps: readonly ChangeStep[]): void {
    const during = steps.filter(({ state }) => state !== undefined);
    const isHeld = change !== undefined && this.#has('schema-states') && during.length > 0;
    const definition = steps.find(({ kind }) => kind === 'definition');
    if (!isHeld) for (const step of during) this.#add(step, 'writer');
    if (definition !== undefined) this.#add(definition, 'writer');
    if (isHeld)
      for (let state = 0; state <= during.at(-1)!.state!; state++)
        this.#addState(
          change,
          state === 0 ? ` ${change.sql}` : '',
          during.filter((step) => step.state === state),
        );
    if (change !== undefined)
      this.#lines.push({ session: 'ddl', role: 'change', sql: isHeld ? '[finish]' : change.sql, change });
    for (const step of steps) if (step.state === undefined) this.#add(step, 'writer');
  }

  #addState(change: Change, statement: string, steps: readonly ChangeStep[]): void {
    const lastPrevious = steps.findLast(({ isPrevious }) => isPrevious);
    const sql = `${describeHold(undefined, lastPrevious === undefined ? [] : [previousSession])}${statement}`;
    this.#lines.push({ session: 'ddl', role: 'hold', sql, change });
    let hasWritten = false;
    for (const step of steps) {
      const isPrevious = step.isPrevious === true;
      this.#add(step, isPrevious ? previousSession : 'writer', {
        // A snapshot with the transaction's own writes would mix two versions of the table.
        view: !isPrevious || this.#case.isReadCommitted ? 'latest' : hasWritten ? 'locking' : 'snapshot',
        avoidsFirstPartition: change.emptiesFirstPartition,
      });
      hasWritten ||= isPrevious && step.kind !== 'read';
      if (step === lastPrevious) this.#lines.push({ session: previousSession, role: 'control', sql: 'COMMIT', step });
    }
  }

  #add(step: ChangeStep, session: string, { view = 'latest', avoidsFirstPartition = false } = {}): void {
    const send = (line: Omit<ChangeLine, 'session'>): void => void this.#lines.push({ session, step, ...line });
    switch (step.kind) {
      case 'cancel':
        return void this.#lines.push({ session: 'ddl', role: 'control', sql: '[cancel]', step });
      case 'definition':
        return send({ role: 'definition', sql: 'SHOW CREATE TABLE t' });
      case 'table-check':
        return send({ role: 'table-check', sql: tableCheckOf(this.#product, 't') });
      case 'read': {
        if (view === 'locking' && !this.#has('locking-reads')) return;
        const isPartial = this.#definition.all.some(
          (part) => part.name === step.path && 'form' in part && part.form === 'partial',
        );
        const where = [...step.where, ...(isPartial ? [above('b', 1)] : [])];
        const read = { ...step, where, isSnapshot: view === 'snapshot' };
        return send({ role: 'read', sql: `${this.#query(read)}${view === 'locking' ? ' FOR UPDATE' : ''}`, read });
      }
      case 'insert':
      case 'replace':
      case 'upsert':
      case 'update':
      case 'delete': {
        const allowed = this.#writeOf(step);
        const write = avoidsFirstPartition ? outsideFirstPartition(allowed) : allowed;
        if (write !== undefined) send({ role: 'write', sql: this.#statement(write), write });
      }
    }
  }

  #writeOf(write: Write): Write {
    if (write.kind === 'delete') return write;
    if (write.kind === 'update') return { ...write, to: this.#valueOf(write.to) };
    const isAllowed = write.kind === 'insert' || this.#has(write.kind === 'replace' ? 'replace' : 'upserts');
    return { kind: isAllowed ? write.kind : 'insert', row: this.#rowOf(write.row) };
  }

  #rowOf({ id, a, b, u }: Row): Row {
    return { id, a: this.#valueOf(a), b: this.#valueOf(b), u: this.#valueOf(u) };
  }

  #valueOf(value: Value): Value {
    return this.#has('nulls') ? value : (value ?? 0);
  }

  #query({ path, columns, where }: Read): string {
    const hint = path === 'optimizer' ? '' : path === 'scan' ? ' USE INDEX ()' : ` FORCE INDEX (${path})`;
    const order = this.#case.isSorted ? ` ORDER BY id${this.#isString('id') ? ' + 0' : ''}` : '';
    return `SELECT ${columns.join(', ')} FROM t${hint}${this.#where(where)}${order}`;
  }

  #statement(write: Write): string {
    if (write.kind === 'delete') return `DELETE FROM t${this.#where(write.where)}`;
    if (write.kind === 'update')
      return `UPDATE t SET ${write.column} = ${write.to ?? 'NULL'}${this.#where(write.where)}`;
    const rest = write.kind === 'upsert' ? ' ON DUPLICATE KEY UPDATE a = VALUES(a)' : '';
    return `${write.kind === 'replace' ? 'REPLACE' : 'INSERT'} ${into([write.row], baseColumns)}${rest}`;
  }

  #where(conditions: readonly Condition[]): string {
    const terms = conditions.map(({ column, operator, values }) => {
      if (operator === '>') return `${column} > ${values[0]}`;
      // A string column uses its index only for a string.
      const list = values.map((value) => (this.#isString(column) ? `'${value}'` : value)).join(', ');
      return values.length === 1 ? `${column} = ${list}` : `${column} IN (${list})`;
    });
    return terms.length === 0 ? '' : ` WHERE ${terms.join(' AND ')}`;
  }

  #isString(column: BaseColumn): boolean {
    return this.#definition.all.some((part) => part.name === column && 'type' in part && part.type.includes('CHAR'));
  }
}

function into(rows: readonly Row[], columns: readonly (keyof Row)[]): string {
  const tuples = rows.map((row) => columns.map((column) => row[column] ?? 'NULL').join(', '));
  return `INTO t (${columns.join(', ')}) VALUES (${tuples.join('), (')})`;
}

function above(column: BaseColumn, value: number): Condition {
  return { column, operator: '>', values: [value] };
}

/** While a partition is being emptied, a write to it may fail, survive or vanish. The model could not follow it. */
function outsideFirstPartition(write: Write): Write | undefined {
  if ('row' in write) return write.row.id! < partitionSize ? undefined : write;
  if (write.kind === 'update' && write.column === 'id' && write.to! < partitionSize) return undefined;
  return { ...write, where: [...write.where, above('id', partitionSize - 1)] };
}
