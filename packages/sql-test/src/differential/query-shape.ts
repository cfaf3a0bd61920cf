import { tokenize } from '@tikv-client/sql-schedule/internal';
import type { Token } from '@tikv-client/sql-schedule/internal';
import { volatile } from './compare-runs.js';

/** What a query's text determines about its result. Columns are given by index. */
export interface QueryShape {
  /** The columns that read the time, a random value or the server's identity. */
  readonly volatileColumns: readonly number[];
  /** The keys of the outermost ORDER BY, up to the first one that is not in the result. */
  readonly sortColumns: readonly number[];
  /** Whether ORDER BY has a key that is not in the result. */
  readonly hasHiddenSortKey: boolean;
}

type Item = readonly Token[];

const clauses = new Set(['FROM', 'WHERE', 'UNION', 'ORDER', 'LIMIT', 'OFFSET', 'FETCH', 'FOR', 'LOCK', 'INTO', ';']);

export function shapeOf(sql: string, columns: readonly string[]): QueryShape {
  const tokens = tokenize(sql);
  const selected = listAfter(tokens, 'SELECT');
  // Items before a `*` are counted from the first column, and those after it from the last.
  const star = selected.findIndex((item) => item.at(-1)?.key === '*');
  const columnOf = (at: number): number => (star < 0 || at < star ? at : columns.length - selected.length + at);
  const expressions = new Map(selected.map((item, at) => [columnOf(at), item]));
  const volatileColumns = [...columns.keys()].filter((at) => {
    const item = expressions.get(at) ?? [];
    // The clock in a subquery's condition does not make its result volatile.
    return volatile.test(item.length === 0 ? columns[at]! : textOf(item).replace(/ from .*/s, ''));
  });
  const keys = listAfter(tokens, 'ORDER').map((item) => {
    const key = textOf(item).replaceAll(/^by | (?:asc|desc)$/g, '');
    if (/^\d+$/.test(key)) return Number(key) - 1;
    const named = columns.findIndex((name) => name.toLowerCase() === key);
    return named >= 0
      ? named
      : columns.findIndex((_, at) => textOf(expressions.get(at) ?? []).replace(/ as \S+$/, '') === key);
  });
  const hidden = keys.indexOf(-1);
  return { volatileColumns, sortColumns: hidden < 0 ? keys : keys.slice(0, hidden), hasHiddenSortKey: hidden >= 0 };
}

/** The comma-separated items between a keyword outside parentheses and the next clause. */
function listAfter(tokens: readonly Token[], keyword: string): Item[] {
  const items: Token[][] = [];
  let depth = 0;
  for (const token of tokens) {
    const key = depth === 0 ? token.key : '';
    depth += Number(token.key === '(') - Number(token.key === ')');
    if (key === (items.length === 0 ? keyword : ',')) items.push([]);
    else if (items.length > 0 && clauses.has(key)) break;
    else items.at(-1)?.push(token);
  }
  return items;
}

function textOf(item: Item): string {
  return item.map(({ value }) => value.toLowerCase()).join(' ');
}
