// Computes what a table must contain, and which writes its constraints allow.
import { extraDefault, forbidden, types } from './change-case.js';
import type { BaseColumn, Condition, ExtraColumn, IndexPart, Part, Row, Value, Write } from './change-case.js';

export function matches(row: Row, where: readonly Condition[]): boolean {
  return where.every(({ column, operator, values }) => {
    const value = row[column];
    return value !== null && (operator === 'IN' ? values.includes(value) : value > values[0]!);
  });
}

export function valueOf(row: Row, column: BaseColumn | ExtraColumn, parts: readonly Part[]): Value {
  if (column !== 'x' && column !== 'y') return row[column];
  const isGenerated = parts.some((part) => part.kind === 'extra' && part.name === column && part.isGenerated);
  return isGenerated ? (row.a === null ? null : row.a + 1) : (row[column] ?? extraDefault);
}

/** The other rows with which a row shares a unique key. */
export function conflictsOf(row: Row, rows: readonly Row[], parts: readonly Part[]): Row[] {
  const keys = parts.filter((part): part is IndexPart => part.kind === 'index' && part.isUnique);
  const shares = (other: Row, { columns }: IndexPart): boolean =>
    columns.every((column) => row[column] !== null && row[column] === other[column]);
  return rows.filter((other) => other !== row && keys.some((key) => shares(other, key)));
}

/** Whether a row violates one of these parts, alone or together with one of `rows`. */
export function violates(row: Row, rows: readonly Row[], parts: readonly Part[]): boolean {
  return conflictsOf(row, rows, parts).length > 0 || parts.some((part) => violatesAlone(row, part));
}

function violatesAlone(row: Row, part: Part): boolean {
  if (part.kind === 'check') return row.b === forbidden;
  if (part.kind === 'foreign-key') return row.a !== null && (row.a < 0 || row.a >= forbidden);
  if (part.kind !== 'column') return false;
  const { min = -Infinity, max = Infinity }: { min?: number; max?: number; feature?: string } = types[part.type];
  const value = row[part.name];
  return value === null ? part.isNotNull : value < min || value > max;
}

/** The table after a write that succeeds, and the rows that the write has given to the constraints. */
export interface Written {
  readonly rows: readonly Row[];
  readonly touched: readonly Row[];
}

/** Applies a write. `conflicts` are the rows that a REPLACE removes, or the one that an upsert updates. */
export function apply(write: Write, rows: readonly Row[], conflicts: readonly Row[]): Written {
  if (write.kind === 'delete') return { rows: rows.filter((row) => !matches(row, write.where)), touched: [] };
  if (write.kind === 'update') return updated(rows, (row) => matches(row, write.where), { [write.column]: write.to });
  if (write.kind === 'upsert' && conflicts.length > 0)
    return updated(rows, (row) => row === conflicts[0], { a: write.row.a });
  const kept = write.kind === 'replace' ? rows.filter((row) => !conflicts.includes(row)) : rows;
  return { rows: [...kept, write.row], touched: [write.row] };
}

function updated(before: readonly Row[], isHit: (row: Row) => boolean, values: Partial<Row>): Written {
  const rows = before.map((row) => (isHit(row) ? { ...row, ...values } : row));
  return { rows, touched: rows.filter((row, at) => row !== before[at]) };
}
