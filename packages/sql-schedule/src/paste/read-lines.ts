import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { hideQuoted, splitComment } from '../syntax/quoted-text.js';
import { findFrom } from './blocks.js';
import { notALabel, shortened } from './check-lines.js';
import { classifyLine, isSentence } from './classify-line.js';
import type { LineClass } from './classify-line.js';
import { deadlockLogAt } from './deadlock-log.js';
import { captionIn, isSessionName, reportsWait, splitPrefix } from './labels.js';
import type { Prefix } from './labels.js';
import { checkCount } from './limits.js';
import { mentionsAnySession, remarkMarker } from './mentions.js';
import type { SourceLine, Token } from './model.js';
import { directiveIn } from './mysqltest.js';
import type { Directive } from './mysqltest.js';
import type { Position } from './position.js';
import { recovering, rejectedLine } from './problems.js';
import type { Reject } from './problems.js';
import {
  continuesStatement,
  hasTerminator,
  isPlainEnglish,
  isSelfContained,
  readsLikeEnglish,
  sqlShape,
  startsSql,
} from './sql-shape.js';
import { StatementScanner } from './statement-scanner.js';
import { outputAt } from './terminal-output.js';

export interface LineOptions {
  /** Whether the lines are outside the fences of a Markdown file, where text is prose unless it is clearly SQL. */
  readonly isProse: boolean;
  readonly isMysqltest: boolean;
  readonly reject: Reject;
  /** Whether a fenced block follows the lines, so that the last one may be its caption. */
  readonly isAboveCode?: boolean;
  /** Whether the lines are a cell in a session's column, where statements need no delimiter. */
  readonly isCell?: boolean;
  /** Whether the lines are a fenced block. */
  readonly isFenced?: boolean;
  /** The position in the report, which reading advances. A table's cell has none. */
  readonly position?: Position;
}

/** Reads statements, headings, output and text from the lines of a block or a table cell. */
export function readLines(lines: readonly SourceLine[], options: LineOptions): Token[] {
  return new LineReader(lines, options).read();
}

/** Replaces Unicode spaces with plain ones and removes zero-width characters, except inside quotes. */
export function withPlainSpaces(text: string): string {
  if (!/[^\S\t ]|[\u200B\u2060]/.test(text)) return text;
  return text.replaceAll(
    /(?<!\w)'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|([^\S\t ])|([\u200B\u2060])/g,
    (part, space, empty) => (space === undefined ? (empty === undefined ? part : '') : ' '),
  );
}

interface Open {
  readonly scanner: StatementScanner;
  readonly prefix: Prefix;
  readonly line: number;
  until: number;
  remark: string;
}

class LineReader {
  readonly #raw: readonly SourceLine[];
  readonly #lines: readonly SourceLine[];
  readonly #options: LineOptions;
  readonly #tokens: Token[] = [];
  /** The index of a title such as "How to repeat:" that comes before the first statement, or -1. */
  readonly #startOfSteps: number;
  /** Caches the index of the statement that `#mayNameSession` found last, so that long prose takes linear time. */
  #nextStatement = 0;
  /**
   * Caches the index of the empty line or delimiter that `#isProseAfterAll` found last, also to keep the time linear.
   */
  #endOfParagraph = -1;
  /** The index of the line that may be the caption of a code block, or -1. */
  readonly #captionAt: number;
  #hasStatement = false;
  /** The statement count. `tokenize` checks the limit only after a block, and one line could exhaust the heap first. */
  #statements = 0;
  #delimiter = ';';
  /** The statement that has no delimiter yet. */
  #open: Open | undefined;
  /** The error that a mysqltest `--error` directive expects from the next statement. */
  #announced: Token | undefined;

  constructor(lines: readonly SourceLine[], options: LineOptions) {
    this.#raw = lines;
    this.#lines = lines.map((one) => {
      const text = withPlainSpaces(one.text).trim();
      return text === one.text ? one : { line: one.line, text };
    });
    this.#options = options;
    this.#captionAt = options.isAboveCode === true ? this.#lines.findLastIndex(({ text }) => text !== '') : -1;
    this.#startOfSteps = options.isProse ? -1 : startOfSteps(this.#lines);
  }

  read(): Token[] {
    for (let at = 0; at < this.#lines.length;)
      at += recovering(
        this.#options.reject,
        () => this.#readAt(at),
        () => this.#skipRejected(at),
      );
    this.#close();
    return this.#tokens;
  }

  /** Drops a rejected line and the rest of its statement, which would be rejected too. Returns the number of lines. */
  #skipRejected(at: number): number {
    this.#open = undefined;
    this.#tokens.push(rejectedLine(this.#lines[at]?.line ?? 0));
    const isEnd = (end: number): boolean => {
      const next = this.#lines[end]?.text;
      if (next === undefined || hasTerminator(this.#lines[end - 1]?.text ?? '')) return true;
      return classifyLine(next, false).type !== 'unknown' || splitPrefix(next).label !== undefined;
    };
    let end = at + 1;
    while (!isEnd(end)) end++;
    return end - at;
  }

  /** Rejects a line and drops `length` lines from it on. Returns `length`. */
  #rejectLines(line: number, message: string, length: number): number {
    this.#close();
    this.#options.reject(line, message);
    this.#tokens.push(rejectedLine(line));
    return length;
  }

  /** Returns how many lines it has read. */
  #readAt(at: number): number {
    const { line, text } = this.#lines[at] as SourceLine;
    if (this.#open?.scanner.isInQuotes === true) {
      this.#scan((this.#raw[at]?.text ?? '').replace(/^\s+['"`]> ?/, ''), line);
      return 1;
    }
    if (this.#open === undefined && text === this.#delimiter) return 1;
    // A further row of a multi-row INSERT is appended directly, which saves classifying each line of a long dump.
    if (text.startsWith('(') && this.#open !== undefined && this.#lines[at - 1]?.text.endsWith('),') === true) {
      this.#scan(text, line);
      return 1;
    }
    const directive = this.#options.isMysqltest ? this.#directiveAt(text, line) : undefined;
    if (directive !== undefined) return this.#applyDirective(directive, at);
    const logLength = deadlockLogAt(this.#lines, at);
    if (logLength > 0) {
      this.#close();
      this.#ignore(at, logLength, 'a server log', true);
      return logLength;
    }
    const found = this.#classify(at);
    const output = found.type === 'columns' ? undefined : outputAt(this.#lines, at);
    if (output !== undefined) {
      const lines = this.#lines.slice(at, at + output.length);
      // An ASCII table with a column per session looks like a query result. SQL in its cells distinguishes it.
      const isDrawn = lines.some((one) =>
        /^\|.*\|\s*(?:mysql>|begin;|commit;)|^\|\s*(?:mysql>|begin;|commit;)/i.test(one.text),
      );
      if (isDrawn) return this.#rejectLines(line, sideBySide, output.length);
      this.#close();
      const { result, session } = output;
      if (result !== undefined) this.#tokens.push({ type: 'output', line, result, session });
      else this.#ignore(at, output.length, 'client output without a complete result', output.isChatter !== true);
      return output.length;
    }
    if (this.#open !== undefined && this.#continues(this.#open, text, found)) {
      this.#scan(text.replace(/^->\s*/, ''), line);
      return 1;
    }
    if (found.type !== 'sql' && text.startsWith('/*') && !text.includes('*/')) return this.#skipComment(at);
    if (found.type === 'columns') return this.#rejectLines(line, sideBySide, this.#lines.length - at);
    // A comment or an empty line can be in the middle of a statement.
    if (found.type !== 'comment' && found.type !== 'remark' && found.type !== 'blank') this.#close();
    this.#take(found, at);
    return 1;
  }

  #classify(at: number): LineClass {
    const { text } = this.#lines[at] as SourceLine;
    const { isProse, position } = this.#options;
    const found = classifyLine(text, isProse);
    if (position?.isAmongResults === true && this.#describesResult(found, at)) return { type: 'prose' };
    const mayBeCaption = at === this.#captionAt && ['prose', 'section', 'step'].includes(found.type);
    const caption = mayBeCaption ? captionIn(text) : undefined;
    return caption === undefined ? found : { type: 'heading', ...caption };
  }

  /** Whether a line below the steps is prose, although among the steps it would be rejected, or read as SQL or a label. */
  #describesResult(found: LineClass, at: number): boolean {
    const { text } = this.#lines[at] as SourceLine;
    const { isFenced = false, position } = this.#options;
    if (found.type === 'section') return found.isUnknown && position?.isSubheading(text) === true;
    if (found.type === 'word') return position?.hasSessions === false;
    if (found.type !== 'sql' || this.#open !== undefined || found.hasPrompt) return false;
    if (found.label !== undefined) return position?.hasSessions === false && !isSessionName(found.label);
    if (isFenced || hasTerminator(text)) return false;
    // "insert success" has no delimiter in its paragraph, and no output below it.
    const isEnd = (next: string): boolean =>
      next === '' || hasTerminator(next) || /^(?:[+#]|ERROR|Empty set)/.test(next);
    if (this.#endOfParagraph < at) this.#endOfParagraph = findFrom(this.#lines, at, isEnd);
    return /^(?:#|$)/.test(this.#lines[this.#endOfParagraph]?.text ?? '');
  }

  #directiveAt(text: string, line: number): Directive | undefined {
    const isInStatement = this.#open !== undefined && !text.startsWith('--');
    return isInStatement || (this.#options.isProse && !/^--|;$/.test(text)) ? undefined : directiveIn(text, line);
  }

  #applyDirective(directive: Directive, at: number): number {
    const { line, text } = this.#lines[at] as SourceLine;
    this.#close();
    if (directive.type === 'switch') this.#tokens.push({ type: 'heading', line, session: directive.session });
    else if (directive.type === 'delimiter') this.#delimiter = directive.delimiter;
    else if (directive.type === 'error') this.#announced = { type: 'output', line, result: directive };
    else if (directive.type === 'disconnect')
      this.#tokens.push({ type: 'statement', line, until: line, sql: 'exit', label: directive.session, remark: '' });
    else if (directive.type === 'sql') {
      if (directive.sql !== '') this.#begin(splitPrefix(directive.sql), line);
    } else {
      // An `--error` directive above `reap` applies to the statement that this connection started earlier with `send`.
      if (directive.isReap === true) this.#emitAnnounced();
      // Without leading dashes, a command continues until its semicolon.
      const last = text.startsWith('--') ? at : findFrom(this.#lines, at, (next) => next.includes(';'));
      const length = last === this.#lines.length ? 1 : last - at + 1;
      this.#ignore(at, length, directive.reason, directive.mayBeResult);
      return length;
    }
    return 1;
  }

  #continues({ scanner, line }: Open, text: string, found: LineClass): boolean {
    if (text.startsWith('->') || text === this.#delimiter) return true;
    if (found.type === 'remark' || found.type === 'delimiter') return false;
    if (found.type === 'blank' || found.type === 'comment') return /^\/\*(?:[+!T]|M!)|^[*;]$/.test(text);
    if (found.type === 'sql' && (found.hasPrompt || found.label !== undefined))
      return scanner.isNested && !found.hasPrompt && !isSessionName(found.label ?? '');
    if (scanner.isNested || scanner.needsDelimiter)
      return found.type !== 'heading' || (scanner.isNested && !/^(?:--|#|\/)/.test(text));
    const sql = scanner.excerpt;
    if (isSelfContained(sql) || (/^\w+ \d+\b[\w .:]*$/.test(text) && mentionsAnySession(text))) return false;
    if (found.type === 'sql') {
      if (continuesStatement(sql, text)) return true;
      if (/^create\b/i.test(sql) && /^\(?select\b/i.test(text))
        throw new ScheduleSyntaxError(line, 'end this statement with a semicolon, or write AS before the SELECT below');
      return false;
    }
    if (found.type === 'prose')
      return !isSentence(text) || /^(?:from|where|and|or|order|group|values|limit)\b.*[^.:]$/i.test(text);
    // Outside quotes and routines, SQL has no colon before a space, and no full stop.
    if (/: |[a-z]\.$/.test(hideQuoted(splitComment(text)[0]))) return false;
    return (
      found.type === 'unknown' && !reportsWait(text) && !readsLikeEnglish(text) && splitPrefix(text).label === undefined
    );
  }

  #take(found: LineClass, at: number): void {
    const { line, text } = this.#lines[at] as SourceLine;
    switch (found.type) {
      case 'blank':
        if (/^(?:\.{3}|…)$/.test(text)) this.#ignore(at, 1, 'an ellipsis');
        return;
      case 'sql':
        if (this.#isProseAfterAll(found, at)) this.#tokens.push({ type: 'text', kind: 'prose', line, text });
        else {
          this.#options.position?.passStatement(found.label);
          this.#begin(found, line);
        }
        return;
      case 'delimiter':
        this.#delimiter = found.delimiter;
        return;
      case 'heading':
        if (found.extra === 'remark') this.#ignore(at, 1, 'a remark in a label', true);
        if (found.extra === 'caption') this.#ignore(at, 1, `read only as the label ${found.session}`);
        this.#options.position?.passLabel();
        this.#tokens.push({ ...found, line, text });
        return;
      case 'step':
        this.#tokens.push({ ...found, line });
        if (!/^\W*step\W*\d+\W*$/i.test(text)) this.#tokens.push({ type: 'text', kind: 'comment', line, text });
        return;
      case 'section':
        this.#options.position?.enter(found.section, text);
        this.#tokens.push(
          { type: 'section', section: found.section, line },
          { type: 'text', kind: 'prose', line, text },
        );
        return;
      case 'word':
        // Outside code, "Summary:" is more likely than a session called Summary.
        if (this.#options.isProse && /^[A-Z][a-z]+$/.test(found.word))
          this.#tokens.push({ type: 'text', kind: 'prose', line, text });
        else {
          this.#options.position?.passLabel();
          this.#tokens.push({ type: 'heading', line, session: found.word, mayBeComment: text.startsWith('/*') });
        }
        return;
      case 'comment':
      case 'remark':
      case 'prose':
      case 'shell':
        this.#tokens.push({ type: 'text', kind: found.type, line, text });
        return;
      case 'columns':
        return;
      case 'unknown':
        if (reportsWait(text)) this.#tokens.push({ type: 'output', line, result: { type: 'waits' } });
        else if (this.#isLooseProse(at)) this.#tokens.push({ type: 'text', kind: 'prose', line, text });
        else if (!hasTerminator(text) && mentionsAnySession(text)) throw new ScheduleSyntaxError(line, notALabel(text));
        else throw notSql(line, text, this.#options.isProse);
    }
  }

  /** Whether a line is prose although it is not a well-formed sentence. */
  #isLooseProse(at: number): boolean {
    const { line, text } = this.#lines[at] as SourceLine;
    if (splitPrefix(text).label !== undefined) return false;
    // Results have messages, stack traces and raw values. A line with a semicolon may be a mistyped statement.
    if (this.#options.position?.isAmongResults === true && !text.endsWith(';')) return true;
    if (at < this.#startOfSteps && !text.endsWith(';')) return true;
    if (isPlainEnglish(text)) return !/^[a-z].*:$/.test(text) && !this.#mayNameSession(at);
    // Accept the last words of a sentence that was wrapped from the line above.
    const above = this.#tokens.at(-1);
    const isUnfinished = above?.type === 'text' && above.kind === 'prose' && /[a-z,]$/.test(above.text);
    return isUnfinished && above.line === line - 1 && /^[a-z ]+\.$/.test(text) && sqlShape(text) === 'none';
  }

  /**
   * Whether a line may name the next statement's session, as in "now bob does this". It must be between statements, and
   * the next one must be unlabelled.
   */
  #mayNameSession(at: number): boolean {
    if (!this.#hasStatement) return false;
    if (this.#nextStatement <= at)
      this.#nextStatement = findFrom(this.#lines, at + 1, (next) => classifyLine(next, false).type === 'sql');
    const next = this.#lines[this.#nextStatement];
    return next !== undefined && splitPrefix(next.text).label === undefined;
  }

  /**
   * Whether SQL-like text between code blocks is prose. "Create table" is a title unless its paragraph has a semicolon.
   */
  #isProseAfterAll({ label, hasPrompt, rest }: Prefix, at: number): boolean {
    if (!this.#options.isProse || label !== undefined || hasPrompt || sqlShape(rest) === 'whole') return false;
    if (this.#endOfParagraph < at)
      this.#endOfParagraph = findFrom(this.#lines, at, (next) => next === '' || hasTerminator(next));
    return (this.#lines[this.#endOfParagraph]?.text ?? '') === '';
  }

  #begin(prefix: Prefix, line: number): void {
    this.#hasStatement = true;
    this.#open = { scanner: new StatementScanner(line, this.#delimiter), prefix, line, until: line, remark: '' };
    this.#scan(prefix.rest, line);
  }

  /** Adds a line to the open statement. The remark at its end applies to every statement that ends on it. */
  #scan(text: string, line: number): void {
    const ended: Open[] = [];
    let rest = text;
    while (this.#open !== undefined) {
      const open = this.#open;
      const added = open.scanner.add(rest);
      open.until = line;
      rest = added.isEnded ? added.rest.replace(/^[;\s]+/, '') : added.rest;
      if (!added.isEnded) break;
      ended.push(open);
      checkCount('statements', ++this.#statements, line);
      const next = splitPrefix(rest);
      const isStatement = startsSql(next.rest) && (hasTerminator(next.rest) || !/^[(A-Z][a-z]/.test(next.rest));
      if (!isStatement && /^\w[^#]*;$/.test(rest) && !rest.includes('--'))
        throw notSql(line, rest, this.#options.isProse);
      const prefix = { ...open.prefix, label: next.label ?? open.prefix.label };
      const scanner = new StatementScanner(line, this.#delimiter);
      this.#open = isStatement ? { scanner, prefix, line, until: line, remark: '' } : undefined;
      if (isStatement) rest = next.rest;
    }
    const expectation = rest.startsWith('=> ') ? ` ${rest}` : '';
    const remark = expectation === '' ? rest.replace(/^(?:<?-+>?|#+|\/\/+|\/\*)\s*/, '').replace(/\s*\*\/$/, '') : '';
    for (const open of ended) this.#emit(open, remark || open.remark, open === ended.at(-1) ? expectation : '');
    if (this.#open === undefined || remark === '') return;
    this.#open.remark ||= remark;
    if (this.#open.remark !== remark) this.#tokens.push({ type: 'text', kind: 'remark', line, text: rest });
  }

  /** Ends the open statement, which has no delimiter. */
  #close(): void {
    const open = this.#open;
    if (open === undefined) return;
    this.#open = undefined;
    recovering(
      this.#options.reject,
      () => this.#emitUndelimited(open),
      () => void this.#tokens.push(rejectedLine(open.line)),
    );
  }

  #emitUndelimited(open: Open): void {
    open.scanner.assertClosed();
    const { sql } = open.scanner;
    if (sqlShape(sql) === 'opening')
      throw new ScheduleSyntaxError(
        open.line,
        `"${sql}" is not a whole statement; complete it, or ${howToSkip(sql, this.#options.isProse)}`,
      );
    const { label, hasPrompt } = open.prefix;
    if (label === undefined && !hasPrompt && this.#options.isCell !== true && /^[A-Z][a-z]+ [^=*(]*$/.test(sql))
      throw new ScheduleSyntaxError(
        open.line,
        `"${sql}" may be SQL or prose; end it with a semicolon, or ${howToSkip(sql, this.#options.isProse)}`,
      );
    this.#emit(open, open.remark, '');
  }

  #emit({ scanner, prefix, line, until }: Open, remark: string, expectation: string): void {
    const { label, hasPrompt, step } = prefix;
    // Split off a trailing note, as in `update … (blocked)`. Without a delimiter, it was scanned as part of the SQL.
    const whole = scanner.sql;
    const aside = / (\([a-z .]+\))$/i.exec(whole.slice(-40))?.[1] ?? '';
    const code = whole.slice(0, -aside.length - 1);
    const hasAside = reportsWait(aside) && !/\b(?:values?|in|key|index|by)$/i.test(code);
    const sql = `${hasAside ? code : whole}${expectation}`;
    if (sql === '') {
      if (remark !== '') this.#tokens.push({ type: 'text', kind: 'comment', line, text: `-- ${remark}` });
      return;
    }
    this.#tokens.push({
      type: 'statement',
      line,
      until,
      sql,
      label,
      hasPrompt,
      step,
      remark: hasAside ? aside : remark,
    });
    this.#emitAnnounced();
  }

  #emitAnnounced(): void {
    if (this.#announced !== undefined) this.#tokens.push(this.#announced);
    this.#announced = undefined;
  }

  #skipComment(at: number): number {
    const last = findFrom(this.#lines, at, (next) => next.includes('*/'));
    const end = this.#lines[last];
    if (end === undefined || !end.text.endsWith('*/'))
      return this.#rejectLines(
        (end ?? this.#lines[at])?.line ?? 0,
        'end this comment with */ at the end of a line',
        last - at + 1,
      );
    for (const { line, text } of this.#lines.slice(at, last + 1))
      this.#tokens.push({ type: 'text', kind: text.startsWith(remarkMarker) ? 'remark' : 'comment', line, text });
    return last - at + 1;
  }

  #ignore(at: number, length: number, reason: string, mayBeResult = false): void {
    const line = this.#lines[at]?.line ?? 0;
    this.#tokens.push({
      type: 'ignored',
      line,
      until: this.#lines[at + length - 1]?.line ?? line,
      reason,
      mayBeResult,
    });
  }
}

/**
 * Returns the index of a title such as "How to repeat:" that precedes all SQL, or -1. The lines above the title are
 * accepted as prose, because a bug tracker's page has fields there that are not well-formed sentences.
 */
function startOfSteps(lines: readonly SourceLine[]): number {
  for (const [at, { text }] of lines.entries()) {
    const found = classifyLine(text, false);
    if (found.type === 'section' && found.section === 'steps') return at;
    if (found.type === 'sql') break;
  }
  return -1;
}

const sideBySide =
  'sessions side by side are read only from a Markdown table; write one with a column per session, or one statement per line as in A: BEGIN';

function notSql(line: number, text: string, isProse: boolean): ScheduleSyntaxError {
  return new ScheduleSyntaxError(
    line,
    `"${shortened(text)}" is not a statement; correct it, or ${howToSkip(text, isProse)} if it is not SQL`,
  );
}

/**
 * Suggests how to mark a line as not SQL. `#` does not always work: in Markdown it starts a section, and a comment that
 * may name a session is rejected or becomes a label.
 */
function howToSkip(text: string, isProse: boolean): string {
  return `put ${isProse || /\d/.test(text) || mentionsAnySession(text) ? `"${remarkMarker}"` : '#'} in front of it`;
}
