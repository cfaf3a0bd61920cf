import { SqlError } from '@tikv-client/sql-session';
import type { SqlResult, SqlValue } from '@tikv-client/sql-session';

/** A server's response: a result or an error. */
export type Answer = { readonly result: SqlResult } | { readonly error: SqlError };

/** A corruption that a client cannot detect by itself. `of` returns undefined if it does not apply to a response. */
export interface WrongAnswer {
  readonly name: string;
  readonly of: (answer: Answer) => Answer | undefined;
}

const nothing: SqlResult = {
  columns: [],
  rows: [],
  affectedRows: 0,
  changedRows: 0,
  insertId: 0n,
  warnings: 0,
  info: '',
};

function ofRows(change: (rows: SqlResult['rows'], columns: readonly string[]) => SqlResult['rows'] | undefined) {
  return (answer: Answer): Answer | undefined => {
    if (!('result' in answer)) return undefined;
    const { rows, columns } = answer.result;
    const changed = rows.length === 0 ? undefined : change(rows, columns);
    return changed === undefined ? undefined : { result: { ...answer.result, rows: changed } };
  };
}

function otherValue(value: SqlValue): SqlValue {
  if (typeof value === 'number') return value + 1;
  if (typeof value === 'bigint') return value + 1n;
  if (typeof value === 'string') return /^-?\d+(\.\d+)?$/.test(value) ? String(Number(value) + 1) : `${value}?`;
  return value === null ? 0 : null;
}

export const wrongAnswers: readonly WrongAnswer[] = [
  {
    name: 'another value',
    of: ofRows((rows, columns) => {
      const last = columns.at(-1) ?? '';
      return rows.map((row, at) => (at === rows.length - 1 ? { ...row, [last]: otherValue(row[last] ?? null) } : row));
    }),
  },
  { name: 'a row is missing', of: ofRows((rows) => rows.slice(0, -1)) },
  { name: 'a row comes twice', of: ofRows((rows) => [...rows, ...rows.slice(-1)]) },
  {
    name: 'a row that nobody wrote',
    of: (answer) => {
      if (!('result' in answer) || answer.result.rows.length > 0 || answer.result.columns.length === 0)
        return undefined;
      const row = Object.fromEntries(answer.result.columns.map((column) => [column, '?']));
      return { result: { ...answer.result, rows: [row] } };
    },
  },
  {
    name: 'another count of changed rows',
    of: (answer) =>
      'result' in answer && answer.result.columns.length === 0 && answer.result.affectedRows > 0
        ? { result: { ...answer.result, affectedRows: answer.result.affectedRows + 1 } }
        : undefined,
  },
  { name: 'a refusal is lost', of: (answer) => ('error' in answer ? { result: nothing } : undefined) },
  {
    name: 'another error',
    of: (answer) => {
      if (!('error' in answer)) return undefined;
      const { sqlState, serverMessage, statement } = answer.error;
      return { error: new SqlError({ errno: 1105, sqlState, serverMessage, statement }) };
    },
  },
];
