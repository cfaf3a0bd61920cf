import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';

const routine = /^create\s[^(]*\b(?:procedure|function|trigger|event)\b/i;

/** Collects one statement from one or more lines, following quotes, comments and parentheses. */
export class StatementScanner {
  readonly #line: number;
  readonly #delimiter: string;
  #sql = '';
  /** What closes the open quote or comment. */
  #closer = '';
  #depth = 0;

  constructor(line: number, delimiter: string) {
    this.#line = line;
    this.#delimiter = delimiter;
  }

  /** The statement so far, on one line. */
  get sql(): string {
    return this.#sql.trim();
  }

  get isInQuotes(): boolean {
    return this.#closer !== '';
  }

  /** Whether a parenthesis or the body of a stored routine is open. */
  get isNested(): boolean {
    return this.#depth > 0 || this.#isInRoutine();
  }

  /** Adds a line. `rest` is the text after the delimiter if `isEnded`, and otherwise the line's comment. */
  add(text: string): { readonly isEnded: boolean; readonly rest: string } {
    this.#sql += this.#closer === "'" || this.#closer === '"' ? String.raw`\n` : ' ';
    let part = '';
    const stop = (isEnded: boolean, at: number): ReturnType<StatementScanner['add']> => {
      this.#sql += this.isInQuotes ? part : part.trimEnd();
      return { isEnded, rest: text.slice(at).trim() };
    };
    for (let at = 0; at < text.length; at++) {
      const char = text.charAt(at);
      if (this.#closer !== '') {
        const length = char === '\\' && /['"]/.test(this.#closer) ? 2 : text.startsWith('*/', at) ? 2 : 1;
        if (text.startsWith(this.#closer, at)) this.#closer = '';
        part += text.slice(at, at + length);
        at += length - 1;
      } else if (text.startsWith(this.#delimiter, at) && !(this.#delimiter === ';' && this.#isInRoutine(part)))
        return stop(true, at + this.#delimiter.length);
      else if (/^\\g(?!\w)/i.test(text.slice(at, at + 3))) return stop(true, at + 2);
      else if (char === '#' || /^(?:--(?:\s|$)|\/\/)/.test(text.slice(at, at + 3))) return stop(false, at);
      else {
        if ('‘’“”'.includes(char))
          throw new ScheduleSyntaxError(
            this.#line,
            `an editor has put ${char} in this statement; replace it with a plain quote`,
          );
        if (`'"\``.includes(char)) this.#closer = char;
        else if (text.startsWith('/*', at)) this.#closer = '*/';
        else if (char === '(') this.#depth++;
        else if (char === ')') this.#depth--;
        part += /[^\S\t]/.test(char) ? ' ' : char;
      }
    }
    return stop(false, text.length);
  }

  /** Rejects a statement that ends inside a quote, a comment or a routine's body. */
  assertClosed(): void {
    const missing = this.#closer === '' && this.#isInRoutine() ? 'END' : this.#closer;
    if (missing !== '') throw new ScheduleSyntaxError(this.#line, `this statement lacks a closing ${missing}`);
  }

  /** Without a DELIMITER command, a routine's semicolons end nothing until each BEGIN and CASE has its END. */
  #isInRoutine(part = ''): boolean {
    const sql = this.#sql.length > 200 ? this.#sql : this.#sql + part;
    if (!routine.test(sql.slice(0, 200).trim())) return false;
    const words = (this.#sql + part).replaceAll(/'[^']*'|"[^"]*"|`[^`]*`/g, '');
    const opened = words.match(/\bbegin\b|(?<!\bend\s+)\bcase\b/gi) ?? [];
    const closed = words.match(/\bend\b(?!\s+(?:if|loop|while|repeat|for)\b)/gi) ?? [];
    return opened.length > closed.length;
  }
}
