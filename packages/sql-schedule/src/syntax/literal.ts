import type { SqlValue } from '@tikv-client/sql-session';
import { quote, unquote } from './quoted-text.js';

/** A value as written in a schedule. */
export interface Literal {
  /** The source text. */
  readonly text: string;
  /** The type of the value. `name` is a `$name` placeholder. */
  readonly kind: 'number' | 'text' | 'bytes' | 'null' | 'name';
}

const token =
  /\s*(?:(?<number>-?\d+(?:\.\d+)?(?:e[+-]?\d+)?)|(?<bytes>x'[0-9a-f]*')|(?<text>'(?:[^'\\]|\\.|'')*')|(?<null>null)|(?<name>\$\w+)|(?<mark>[(),]))/isy;

/** Parses `5`, or `(1, 'a'), (2, NULL)`. */
export function parseRows(text: string): Literal[][] {
  const tokens = tokensOf(text);
  const [first] = tokens;
  if (tokens.length === 1 && typeof first === 'object') return [[first]];
  const rows: Literal[][] = [];
  let place = 0;
  const take = (mark: string): void => {
    if (tokens[place++] !== mark) throw new SyntaxError(`cannot parse ${text}: rows look like (1, 'a'), (2, 'b')`);
  };
  do {
    if (rows.length > 0) take(',');
    take('(');
    const row: Literal[] = [];
    do {
      if (row.length > 0) take(',');
      const literal = tokens[place++];
      if (typeof literal !== 'object') throw new SyntaxError(`cannot parse ${text}: a value is missing`);
      row.push(literal);
    } while (tokens[place] === ',');
    take(')');
    rows.push(row);
  } while (place < tokens.length);
  return rows;
}

function tokensOf(text: string): (Literal | string)[] {
  const tokens: (Literal | string)[] = [];
  token.lastIndex = 0;
  while (token.lastIndex < text.trimEnd().length) {
    const at = token.lastIndex;
    const groups = token.exec(text)?.groups;
    if (groups === undefined) throw new SyntaxError(`cannot parse ${text.slice(at)}`);
    const [kind, found] = Object.entries(groups).find(([, part]) => part !== undefined) as [string, string];
    tokens.push(kind === 'mark' ? found : { text: found, kind: kind as Literal['kind'] });
  }
  return tokens;
}

/** Replaces the names of temporary schemas in a text from the server. */
export type ShowText = (text: string) => string;

/** Compares a literal with a value. A new placeholder captures the value, and a known one must equal it. */
export function sameValue(literal: Literal, value: SqlValue, values: Map<string, SqlValue>, shown?: ShowText): boolean {
  if (literal.kind === 'name') {
    const name = literal.text.slice(1);
    if (!values.has(name)) values.set(name, value);
    return describeValue(values.get(name) ?? null) === describeValue(value);
  }
  if (literal.kind === 'null') return value === null;
  // DECIMAL arrives as text, and 200 equals 200.00.
  if (literal.kind === 'number')
    return value !== null && typeof value !== 'object' && plainNumber(String(value)) === plainNumber(literal.text);
  if (literal.kind === 'text')
    return typeof value === 'string' && [value, shown?.(value)].includes(unquote(literal.text));
  return describeValue(value).toLowerCase() === literal.text.toLowerCase();
}

function plainNumber(text: string): string {
  if (/e/i.test(text)) return String(Number(text));
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
}

/** Formats a value as a SQL literal, which is also its schedule syntax. */
export function describeValue(value: SqlValue): string {
  if (value === null) return 'NULL';
  if (typeof value === 'string') return quote(value);
  return value instanceof Uint8Array ? `x'${Buffer.from(value).toString('hex')}'` : String(value);
}

/** Substitutes captured values for placeholders in SQL. Other words that start with `$` are left unchanged. */
export function fillIn(sql: string, values: ReadonlyMap<string, SqlValue>): string {
  return sql.replaceAll(/\$(\w+)/g, (whole, name: string) => {
    const value = values.get(name);
    return value === undefined ? whole : describeValue(value);
  });
}
