import { ServerError } from './server-error.js';

/** A SQL token. A `word` is a keyword or an identifier. The value of a `variable` omits the `@`. */
export interface Word {
  readonly kind: 'word' | 'quoted' | 'text' | 'number' | 'variable' | 'sign';
  readonly value: string;
}

const pattern =
  /\s+|(?<text>'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.|"")*")|`(?<quoted>[^`]+)`|@(?<variable>\w+)|(?<number>\d+(?:\.\d+)?)|(?<word>[\w$]+)|(?<sign><=|>=|<>|!=|[^\s])/suy;

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0', b: '\b', Z: '\x1a' };

function textOf(literal: string): string {
  const quote = literal[0] ?? '';
  return literal.slice(1, -1).replaceAll(/\\(.)|''|""/gsu, (pair, escaped: string | undefined) => {
    if (escaped !== undefined) return escapes[escaped] ?? escaped;
    return pair[0] === quote ? quote : pair;
  });
}

/** A cursor over the tokens of one statement. */
export class Words {
  readonly #words: readonly Word[];
  #next = 0;

  constructor(statement: string) {
    const words: Word[] = [];
    for (const { groups } of statement.matchAll(new RegExp(pattern, 'gsuy'))) {
      const [kind, value] = Object.entries(groups ?? {}).find(([, part]) => part !== undefined) ?? [];
      if (kind === undefined || value === undefined) continue;
      words.push({ kind: kind as Word['kind'], value: kind === 'text' ? textOf(value) : value });
    }
    if (words.at(-1)?.value === ';') words.pop();
    this.#words = words;
  }

  get atEnd(): boolean {
    return this.#next >= this.#words.length;
  }

  /** Consumes these keywords or symbols if they come next. */
  skip(...expected: readonly string[]): boolean {
    const isNext = expected.every((each, at) => {
      const word = this.#words[this.#next + at];
      return (word?.kind === 'word' || word?.kind === 'sign') && word.value.toUpperCase() === each;
    });
    if (isNext) this.#next += expected.length;
    return isNext;
  }

  expect(...expected: readonly string[]): void {
    if (!this.skip(...expected)) throw this.syntaxError();
  }

  name(): string {
    const word = this.#words[this.#next];
    if (word?.kind !== 'word' && word?.kind !== 'quoted') throw this.syntaxError();
    this.#next += 1;
    return word.value;
  }

  take(kind: Word['kind']): string {
    const value = this.tryTake(kind);
    if (value === undefined) throw this.syntaxError();
    return value;
  }

  tryTake(kind: Word['kind']): string | undefined {
    const word = this.#words[this.#next];
    if (word?.kind !== kind) return undefined;
    this.#next += 1;
    return word.value;
  }

  /** Parses a parenthesized, comma-separated list, calling `item` for each element. */
  list<T>(item: () => T): T[] {
    this.expect('(');
    const items = this.commas(item);
    this.expect(')');
    return items;
  }

  commas<T>(item: () => T): T[] {
    const items = [item()];
    while (this.skip(',')) items.push(item());
    return items;
  }

  /** Skips a parenthesized group, including nested ones. */
  skipParentheses(): void {
    this.expect('(');
    for (let depth = 1; depth > 0; this.#next += 1) {
      const word = this.#words[this.#next];
      if (word === undefined) throw this.syntaxError();
      if (word.kind === 'sign') depth += word.value === '(' ? 1 : word.value === ')' ? -1 : 0;
    }
  }

  end(): void {
    if (!this.atEnd) throw this.syntaxError();
  }

  syntaxError(): ServerError {
    const near = this.#words
      .slice(this.#next, this.#next + 8)
      .map(({ value }) => value)
      .join(' ');
    return new ServerError(1064, `You have an error in your SQL syntax near "${near}"`);
  }
}
