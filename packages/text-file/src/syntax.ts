/** The language of a file. It determines where strings and comments are. `sql` allows prose around the statements. */
export type Syntax = 'json' | 'toml' | 'yaml' | 'sql';

export interface Span {
  readonly kind: 'code' | 'string' | 'comment';
  readonly start: number;
  readonly end: number;
}

/** Matches the start of a string or comment. In YAML and prose, a quote inside a word is an ordinary character. */
const openers: Readonly<Record<Syntax, string>> = {
  json: '"',
  toml: `"""|'''|["'#]`,
  yaml: String.raw`["'](?<=(?:^|[:?-][^\S\n]|[[{,]|["']:)[^\S\n]{0,200}.)|(?<!\S)#`,
  sql: String.raw`\x60{3,}|["\x60]|'(?<!(?!\b(?:[nNxXbB]|_\w+|[A-Z]{2,})')\b\w{1,40}')|#|--(?=\s)`,
};

/** Splits a text into code, strings with their quotes, and comments. A quote that never closes is code. */
export function* spansOf(text: string, syntax: Syntax): Generator<Span, void> {
  const opener = new RegExp(openers[syntax], 'gm');
  // Where the last search for each closing quote gave up. Not searching that part again keeps the scan linear.
  const unclosedUntil = new Map<string, number>();
  let codeStart = 0;
  for (let match = opener.exec(text); match !== null; match = opener.exec(text)) {
    const [mark] = match;
    if (mark.startsWith('```') || match.index < (unclosedUntil.get(mark) ?? 0)) continue;
    const isComment = mark === '#' || mark === '--';
    const { end, isClosed } = isComment
      ? { end: endOfLine(text, match.index), isClosed: true }
      : endOfString(text, opener.lastIndex, mark, syntax);
    if (!isClosed) {
      unclosedUntil.set(mark, end);
      continue;
    }
    yield { kind: 'code', start: codeStart, end: match.index };
    yield { kind: isComment ? 'comment' : 'string', start: match.index, end };
    codeStart = opener.lastIndex = end;
  }
  yield { kind: 'code', start: codeStart, end: text.length };
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

function endOfString(text: string, from: number, quote: string, syntax: Syntax): { end: number; isClosed: boolean } {
  const hasEscapes = quote.startsWith('"') || (syntax === 'sql' && quote === "'");
  const isDoubled = quote === "'" && syntax !== 'toml';
  const isMultiline = quote.length === 3 || syntax === 'yaml' || (syntax === 'sql' && quote !== '`');
  for (let at = from; at < text.length; at++) {
    if (hasEscapes && text[at] === '\\') at++;
    else if (isDoubled && text.startsWith("''", at)) at++;
    else if (text.startsWith(quote, at)) return { end: at + quote.length, isClosed: true };
    else if (text[at] === '\n' && (!isMultiline || (syntax === 'sql' && endsParagraph(text, at))))
      return { end: at, isClosed: false };
  }
  return { end: text.length, isClosed: false };
}

/**
 * Whether a blank line or a code fence follows. The search for the closing quote of an SQL string stops there, so that
 * a stray quote in prose does not swallow the statements below it.
 */
function endsParagraph(text: string, newline: number): boolean {
  return text[newline + 1] === '\n' || text.startsWith('```', newline + 1);
}
