/** A token of MySQL, MariaDB or TiDB. Whitespace and ordinary comments produce none. */
export interface Token {
  /** `name` is an identifier in backticks, `variable` starts with `@`, and `mark` is punctuation or an operator. */
  readonly kind: 'word' | 'name' | 'string' | 'number' | 'variable' | 'mark';
  /** The text without quotes and escapes. */
  readonly value: string;
  /** The text for comparisons with keywords and punctuation: upper case for a word or mark, and empty otherwise. */
  readonly key: string;
  /** The start offset in the text. */
  readonly start: number;
  /** The end offset, exclusive. */
  readonly end: number;
  /** The marker of the surrounding executable comment, if some servers skip that comment. */
  readonly condition: string | undefined;
}

const ignored = /[\t-\r ]+|(?:#|--(?![!-~\u0080-\uffff]))[^\n]*|\/\*.*?(?:\*\/|$)/sy;
/**
 * Matches the opening of an executable comment. It excludes the comment for version 999999 at the start of every
 * MariaDB dump, which no server executes.
 */
const executableComment = /\/\*(?:M?!(?!999999)(?:\d{5,6})?|T!(?:\[[^\]]*\])?)/y;
const number = /(?:\d+\.\d*|\.\d+)(?:e[+-]?\d+)?|\d+(?![\w$\u0080-\uffff])/iy;
const word = /[\w$\u0080-\uffff]+/y;
const variable = /@@?[\w$.\u0080-\uffff]*/y;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  Z: '\u001A',
  0: '\0',
  '%': '\\%',
  _: '\\_',
};

/**
 * Splits SQL into tokens. The content of executable comments is tokenized as code. An unterminated quote or comment extends
 * to the end. `backslashEscapes` is false for the SQL mode NO_BACKSLASH_ESCAPES.
 *
 * @param onHints Receives the content of each comment of optimizer hints, and its offset.
 */
export function tokenize(
  sql: string,
  backslashEscapes = true,
  onHints?: (offset: number, hints: string) => void,
): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let comment: string | undefined;
  const match = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    return pattern.exec(sql)?.[0];
  };
  const push = (kind: Token['kind'], value: string, end = at + value.length): void => {
    const key = kind === 'word' || kind === 'mark' ? value.toUpperCase() : '';
    const condition = comment === undefined || isAlwaysExecuted(comment) ? undefined : comment;
    tokens.push({ kind, value, key, start: at, end, condition });
    at = end;
  };

  while (at < sql.length) {
    const opening = match(executableComment);
    const skipped = opening ?? (comment !== undefined && sql.startsWith('*/', at) ? '*/' : match(ignored));
    if (skipped !== undefined) {
      if (opening !== undefined || skipped === '*/') comment = opening;
      if (skipped.startsWith('/*+')) onHints?.(at + 3, skipped.slice(3).replace(/\*\/$/, ''));
      at += skipped.length;
      continue;
    }
    const first = sql.charAt(at);
    if (isQuote(first)) {
      push(first === '`' ? 'name' : 'string', ...readQuoted(sql, at, backslashEscapes));
      continue;
    }
    const name = match(variable);
    if (name !== undefined) {
      const after = at + name.length;
      const isQuoted = /[@.]$/.test(name) && isQuote(sql.charAt(after));
      const [rest, end] = isQuoted ? readQuoted(sql, after, backslashEscapes) : ['', after];
      push('variable', `${name}${rest}`, end);
      continue;
    }
    // Inside a qualified name, as in shop.1st, digits begin an identifier.
    const last = tokens.at(-1);
    const isInName = last?.end === at && (last.key === '.' || last.kind === 'word' || last.kind === 'name');
    const digits = isInName ? undefined : match(number);
    const text = digits ?? match(word);
    if (text === undefined) push('mark', sql.startsWith(':=', at) ? ':=' : first);
    else push(digits === undefined ? 'word' : 'number', text);
  }
  return tokens;
}

function isQuote(character: string): boolean {
  return character === "'" || character === '"' || character === '`';
}

/**
 * Whether every supported server executes a versioned comment with this marker. That holds for versions before MySQL
 * 5.7. MariaDB skips comments for later MySQL versions.
 */
function isAlwaysExecuted(marker: string): boolean {
  return marker.startsWith('/*!') && Number(marker.slice(3)) < 50_700;
}

function readQuoted(sql: string, start: number, backslashEscapes: boolean): [value: string, end: number] {
  const quote = sql.charAt(start);
  let value = '';
  for (let at = start + 1; at < sql.length; at++) {
    const character = sql.charAt(at);
    if (character === '\\' && backslashEscapes && quote !== '`') {
      const escaped = sql.charAt(++at);
      value += escapes[escaped] ?? escaped;
    } else if (character !== quote) value += character;
    else if (sql.charAt(at + 1) === quote) value += sql.charAt(++at);
    else return [value, at + 1];
  }
  return [value, sql.length];
}

const maxConditions = 6;

/**
 * The token lists that servers may see: one for each choice of executable comments to skip. Undefined if there are too many
 * choices to check.
 */
export function readingsOf(tokens: readonly Token[]): (readonly Token[])[] | undefined {
  const conditions = [...new Set(tokens.flatMap(({ condition }) => condition ?? []))];
  if (conditions.length > maxConditions) return undefined;
  return Array.from({ length: 2 ** conditions.length }, (_, skipped) =>
    tokens.filter(({ condition }) => condition === undefined || (skipped & (1 << conditions.indexOf(condition))) === 0),
  );
}

/** Splits at a mark, ignoring those inside parentheses. A semicolon splits at any depth. */
export function splitAt(tokens: readonly Token[], mark: ',' | ';'): Token[][] {
  const parts: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens) {
    if (token.key === '(') depth++;
    else if (token.key === ')') depth--;
    if (token.key === mark && (depth <= 0 || mark === ';')) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts;
}

/** The key of the token at an index, or an empty text. */
export function keyAt(tokens: readonly Token[], at: number): string {
  return tokens[at]?.key ?? '';
}

/** The index of the first of these keywords or marks outside parentheses and CASE expressions, or -1. */
export function findKey(tokens: readonly Token[], keys: ReadonlySet<string>, from = 0): number {
  let depth = 0;
  let cases = 0;
  for (let at = from; at < tokens.length; at++) {
    const key = keyAt(tokens, at - 1) === '.' ? '' : keyAt(tokens, at);
    if (depth === 0 && cases === 0 && keys.has(key)) return at;
    if (key === '(') depth++;
    else if (key === ')') depth--;
    else if (key === 'CASE') cases++;
    else if (key === 'END' && cases > 0) cases--;
  }
  return -1;
}

/** A set of the words in a text. */
export function keywords(text: string): ReadonlySet<string> {
  return new Set(text.trim().split(/\s+/));
}
