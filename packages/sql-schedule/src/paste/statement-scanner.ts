import { blocksOpenedBy, bodyOf } from '../sandbox/stored-programs.js';
import { tokenize } from '../sandbox/tokenize.js';
import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { endOfQuoted } from '../syntax/quoted-text.js';
import { startsVersioned } from './sql-shape.js';

/** How much of a statement's start and end is examined for each line. Examining all of it would take quadratic time. */
const headLength = 1000;
const tailLength = 100;
/** A statement that cannot contain another one. */
const plainStatement =
  /^\s*(?:(?:drop|use|set|select|insert|replace|update|delete|call|do|commit|rollback|start|(?:create|alter)\s+table)\b(?!\s*:)|begin\s*$)/i;

type Program = 'none' | 'open' | 'flat';

/** Collects one statement from one or more lines, following quotes, comments, parentheses and stored programs. */
export class StatementScanner {
  readonly #line: number;
  readonly #delimiter: string;
  /** The text up to the last semicolon inside the statement. */
  #earlier = '';
  /** The text since then. */
  #piece = '';
  #head = '';
  #tail = '';
  /** Caches `#program` until `#head`, the first `headLength` characters of the statement, grows. */
  #knownProgram: Program | undefined;
  /** The delimiter that closes the open quote or comment. Empty if none is open. */
  #closer = '';
  #parentheses = 0;
  /** The number of a stored program's blocks (BEGIN, IF, LOOP and so on) that are open at the end of `#earlier`. */
  #blocks = 0;

  constructor(line: number, delimiter: string) {
    this.#line = line;
    this.#delimiter = delimiter;
  }

  /** The statement so far, on one line. */
  get sql(): string {
    return (this.#earlier + this.#piece).trim();
  }

  /** The statement so far, without the middle of a long one. */
  get excerpt(): string {
    return (this.#head + this.#tail).trim();
  }

  get isInQuotes(): boolean {
    return this.#closer !== '';
  }

  /** Whether a parenthesis or a block is open, or a stored program still lacks its body. */
  get isNested(): boolean {
    if (this.#parentheses > 0 || this.#blocks > 0) return true;
    return this.#earlier === '' && this.#program === 'open';
  }

  /**
   * Whether only the delimiter ends the statement. That holds under a custom delimiter, in a versioned comment and in a
   * stored program, where a continuation line can look like a new statement.
   */
  get needsDelimiter(): boolean {
    return this.#delimiter !== ';' || startsVersioned(this.#head.trimStart()) || this.#program !== 'none';
  }

  /**
   * `none` if the statement is not a stored program, `open` if the program's body is still missing or opens a block,
   * and `flat` if the body is a single statement.
   */
  get #program(): Program {
    if (this.#knownProgram !== undefined) return this.#knownProgram;
    const body = programBodyIn(this.#head);
    if (body === undefined) return (this.#knownProgram = 'none');
    return (this.#knownProgram = body.length === 0 || blocksOpenedBy(body) > 0 ? 'open' : 'flat');
  }

  /** Adds a line. `rest` is the text after the delimiter if `isEnded`, and otherwise the line's comment. */
  add(text: string): { readonly isEnded: boolean; readonly rest: string } {
    this.#append(this.#closer === "'" || this.#closer === '"' ? String.raw`\n` : ' ');
    let from = 0;
    let at = 0;
    const stop = (isEnded: boolean, length: number): ReturnType<StatementScanner['add']> => {
      this.#append(this.isInQuotes ? text.slice(from, at) : text.slice(from, at).trimEnd());
      return { isEnded, rest: text.slice(at + length).trim() };
    };
    while (at < text.length) {
      const char = text.charAt(at);
      if (this.#closer !== '') {
        const end = endOfQuoted(text, at, this.#closer);
        if (end >= 0) this.#closer = '';
        at = end < 0 ? text.length : end;
      } else if (this.#delimiter !== ';' && text.startsWith(this.#delimiter, at))
        return stop(true, this.#delimiter.length);
      else if (char === ';') {
        this.#append(text.slice(from, at));
        from = at;
        this.#blocks = this.#openBlocks();
        if (this.#delimiter === ';' && this.#blocks === 0) return stop(true, 1);
        // Under another delimiter the client sends several statements at once, and the server splits them.
        if (this.#earlier === '' && plainStatement.test(this.#head)) {
          const rest = text.slice(at + 1).trimStart();
          return stop(
            true,
            rest.startsWith(this.#delimiter) ? text.length - rest.length - at + this.#delimiter.length : 1,
          );
        }
        this.#append(';');
        this.#earlier += this.#piece;
        this.#piece = '';
        from = ++at;
      } else if (char === '\\' && /^g(?!\w)/i.test(text.slice(at + 1, at + 3))) return stop(true, 2);
      else if ('#-/'.includes(char) && /^(?:#|--(?:\s|$)|\/\/)/.test(text.slice(at, at + 3))) return stop(false, 0);
      else if (char > '~' && /\s/.test(char)) {
        this.#append(`${text.slice(from, at)} `);
        from = ++at;
      } else at += this.#readCode(text, at);
    }
    return stop(false, 0);
  }

  /** Rejects a statement that ends inside a quote, a comment or a stored program's body. */
  assertClosed(): void {
    const missing = this.#closer === '' && this.#openBlocks() > 0 ? 'END' : this.#closer;
    if (missing !== '') throw new ScheduleSyntaxError(this.#line, `this statement lacks a closing ${missing}`);
  }

  /** Returns how many characters it has read. The content of a versioned comment is code. */
  #readCode(text: string, at: number): number {
    const char = text.charAt(at);
    if ('‘’“”'.includes(char))
      throw new ScheduleSyntaxError(
        this.#line,
        `an editor has put ${char} in this statement; replace it with a plain quote`,
      );
    if (text.startsWith('/*', at)) {
      if (!startsVersioned(text.slice(at, at + 10))) this.#closer = '*/';
      return 2;
    }
    if (`'"\``.includes(char)) this.#closer = char;
    else if (char === '(') this.#parentheses++;
    else if (char === ')') this.#parentheses--;
    return text.startsWith('*/', at) && text[at + 2] !== '*' ? 2 : 1;
  }

  #append(text: string): void {
    this.#piece += text;
    const capacity = headLength - this.#head.length;
    this.#head += text.slice(0, capacity);
    if (capacity > 0) this.#knownProgram = undefined;
    if (text.length > capacity) this.#tail = (this.#tail + text.slice(capacity)).slice(-tailLength);
  }

  /** The blocks that are open at the end of the text so far. */
  #openBlocks(): number {
    if (this.#blocks > 0) return this.#blocks + blocksOpenedBy(tokenize(this.#piece));
    return Math.max(0, blocksOpenedBy(programBodyIn(this.#piece) ?? []));
  }
}

function programBodyIn(sql: string): ReturnType<typeof bodyOf> {
  const head = sql.slice(0, 300);
  const mayBeProgram = /\b(?:procedure|function|trigger|event|atomic)\b/i.test(head);
  return mayBeProgram && bodyOf(tokenize(head)) !== undefined ? bodyOf(tokenize(sql)) : undefined;
}
