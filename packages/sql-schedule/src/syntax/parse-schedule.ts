import type { Capability } from '@tikv-client/sql-session';
import { checkText, isCapability } from '@tikv-client/sql-session/internal';
import { blockingSession, misplacedLine, parseChangeAction } from './change-action.js';
import type { ChangeAction } from './change-action.js';
import { parseExpectations } from './expectation.js';
import type { Expectation } from './expectation.js';
import { parseFacts } from './facts.js';
import { hideQuoted, splitComment, withSessionInFront } from './quoted-text.js';

/** The results that a line expects under a condition on the server, isolation level or settings. */
export interface Variant {
  /**
   * The conditions that must all hold, such as `tidb`, `read committed` or `innodb_lock_wait_timeout=1`. Empty means
   * always.
   */
  readonly when: readonly string[];
  /** The acceptable results. */
  readonly expected: readonly Expectation[];
}

/** The fields that every schedule line has. */
interface Line {
  /** The line number, starting at 1. */
  readonly number: number;
  /** The number of its last continuation line. */
  readonly until: number;
  /** The line without its expectations. */
  readonly text: string;
  /** Its expectations in source order. The last one whose condition holds applies. */
  readonly variants: readonly Variant[];
}

/** A line that belongs to a session: a statement, the result of a blocked statement, or a connection event. */
export type ScheduleLine = Line &
  (
    | {
        readonly type: 'statement';
        readonly session: string;
        readonly sql: string;
        readonly loseAnswer: boolean;
        readonly eventually: boolean;
        /** Set for `[hold]`, `[cancel]` and `[finish]`. Of these lines, only the one that starts the change has `sql`. */
        readonly change?: ChangeAction | undefined;
      }
    /** The result of this session's blocked statement. */
    | { readonly type: 'answer'; readonly session: string }
    | { readonly type: 'event'; readonly session: string; readonly event: 'drop' | 'reconnect' | 'release' }
  );

/** A `setup:`, `always:` or `finally:` line, which runs on a separate connection. */
export interface QueryLine extends Line {
  /** The SQL text. */
  readonly sql: string;
}

/** A parsed schedule. */
export interface Schedule {
  /** The leading comment. */
  readonly title: string;
  /** The features that the server must have. */
  readonly needs: readonly Capability[];
  /**
   * The collation of the schedule's schemas, or `default` for the server's. If absent, the test's own schema keeps its
   * collation, which is `utf8mb4_bin` in the harness, and stand-ins for other schemas have `utf8mb4_bin`.
   */
  readonly collation?: string | undefined;
  /** The statements that run before the sessions start. */
  readonly setup: readonly QueryLine[];
  /** The sessions' lines, in execution order. */
  readonly lines: readonly ScheduleLine[];
  /** The checks that run after all sessions have closed. */
  readonly finally: readonly QueryLine[];
  /** The checks that run after every line, and at the end. */
  readonly always: readonly QueryLine[];
  /** The `exactly one of` checks: exactly one of the listed sessions must have had the result. */
  readonly exactlyOne: readonly (Line & { readonly sessions: readonly string[] })[];
  /**
   * Whether to record the result of a blocked statement that has no result line. Default false, which makes that a
   * failure.
   */
  readonly isRecorded?: boolean | undefined;
}

/** The error for an invalid schedule. The message names the line. */
export class ScheduleSyntaxError extends Error {
  override readonly name = 'ScheduleSyntaxError';
  /** The line number, starting at 1. */
  readonly line: number;

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
    this.line = line;
  }
}

interface Entry {
  readonly number: number;
  until: number;
  readonly label: string;
  sql: string;
  readonly variants: Variant[];
}

/** Parses the text of a schedule. Throws ScheduleSyntaxError. */
export function parseSchedule(text: string): Schedule {
  checkText('schedule', text);
  const title: string[] = [];
  const entries: Entry[] = [];
  for (const [place, raw] of text.split('\n').entries()) {
    const number = place + 1;
    const line = withSessionInFront(raw);
    if (line === '') continue;
    if (/^(?:#|--\s)/.test(line)) {
      if (entries.length === 0) title.push(line);
      continue;
    }
    const [code] = splitComment(line);
    const head = /^(exactly one of \w+(?:, *\w+)*|\w+):(?:\s+(.*))?$/s.exec(code);
    if (head === null) rejectPastedOutput(code, number);
    const last = entries.at(-1);
    if (head !== null) entries.push({ number, until: number, label: head[1] ?? '', sql: '', variants: [] });
    else if (last === undefined)
      throw new ScheduleSyntaxError(number, 'a line must start with a session name, as in A: SELECT 1');
    const entry = entries.at(-1) as Entry;
    entry.until = number;
    readPart(entry, number, head === null ? code : (head[2] ?? ''));
  }
  return assemble(titleOf(title), entries);
}

/** Joins the comments at the top. A Markdown heading (`## …`) labels the text below it, and is dropped if there is none. */
function titleOf(comments: readonly string[]): string {
  const parts = comments
    .map((line) => ({ isHeading: line.startsWith('##'), text: line.replace(/^(?:#+|--)/, '').trim() }))
    .filter(({ text }) => text !== '');
  const last = parts.findLastIndex(({ isHeading }, at) => !isHeading || at === 0);
  return parts
    .slice(0, last + 1)
    .map(({ isHeading, text }, at) => (isHeading && at < last && !/[.:?!]$/.test(text) ? `${text}:` : text))
    .join(' ');
}

/** Rejects pasted client output, which would otherwise continue the statement above. */
function rejectPastedOutput(code: string, number: number): void {
  if (
    /^(?:\+-+\+|\|(?!\|)|\*{3,} *\d+\. row|Query OK|Empty set|\d+ rows? in set|ERROR \d|\w+(?: \[[^\]]*\])?> )/i.test(
      code,
    )
  )
    throw new ScheduleSyntaxError(
      number,
      `write a result after its statement, as in A: SELECT 1 => (1, 'a'), (2, 'b'), and remove the terminal output`,
    );
  const name = /^([^:()=]+):(?:\s|$)/.exec(hideQuoted(code))?.[1];
  if (name !== undefined)
    throw new ScheduleSyntaxError(number, `${name}: a session name can contain only letters, digits and _`);
}

/** Parses part of a statement, its expectation, or both. */
function readPart(entry: Entry, number: number, text: string): void {
  const arrow = /(?:^|\s)=>\s/.exec(hideQuoted(text));
  const before = (arrow === null ? text : text.slice(0, arrow.index)).trim();
  const condition = /^when (.+)$/.exec(before);
  if ((condition === null || arrow === null) && before !== '') entry.sql += entry.sql === '' ? before : ` ${before}`;
  if (arrow === null) return;
  atLine(number, () => {
    const when = condition?.[1] === undefined ? [] : parseFacts(condition[1]);
    entry.variants.push({ when, expected: parseExpectations(text.slice(arrow.index + arrow[0].length).trim()) });
  });
}

/** Matches the value of a `collation:` line. With any other text, the line belongs to a session called `collation`. */
const collationName = /^(?:default|binary|[a-z0-9]+_\w+)$/i;

/** Replaces the value of the line `collation: default`, or blanks it. The lines keep their numbers. */
export function withCollation(text: string, collation: string | undefined): string {
  return text.replace(/^([ \t]*collation:\s+)default\b/im, collation === undefined ? '' : `$1${collation}`);
}

function assemble(title: string, entries: readonly Entry[]): Schedule {
  const needs: Capability[] = [];
  let collation: string | undefined;
  const setup: QueryLine[] = [];
  const lines: ScheduleLine[] = [];
  const last: QueryLine[] = [];
  const always: QueryLine[] = [];
  const exactlyOne: (Line & { sessions: readonly string[] })[] = [];
  const waiters = new Set<string>();
  for (const { number, until, label, sql, variants } of entries) {
    const line = { number, until, variants, text: sql === '' ? `${label}:` : `${label}: ${sql}` };
    const group = /^exactly one of (.+)$/.exec(label)?.[1];
    if (group !== undefined) exactlyOne.push({ ...line, sessions: group.split(/, */) });
    else if (label === 'needs') {
      if (!isCapability(sql)) throw new ScheduleSyntaxError(number, `unknown capability ${sql}`);
      needs.push(sql);
    } else if (label === 'collation' && collationName.test(sql)) {
      if (collation !== undefined) throw new ScheduleSyntaxError(number, 'a schedule can have only one collation');
      collation = sql.toLowerCase();
    } else if (label === 'setup') setup.push({ ...line, sql });
    else if (label === 'finally') last.push({ ...line, sql });
    else if (label === 'always') always.push({ ...line, sql });
    else lines.push({ ...line, ...actionOf(label, sql, number, waiters.has(label)) });
    if (variants.some(({ expected }) => expected.some(({ type }) => type === 'waits'))) waiters.add(label);
  }
  rejectUnknownSessions(lines, exactlyOne);
  const [holding, onPrevious] = [new Set<string>(), new Set<string>()];
  for (const line of lines) {
    const problem = misplacedLine(line, holding) ?? blockingSession(line, onPrevious);
    if (problem !== undefined) throw new ScheduleSyntaxError(line.number, problem);
    if (holding.size > 0 && !needs.includes('schema-states')) needs.push('schema-states');
  }
  return { title, needs, collation, setup, lines, finally: last, always, exactlyOne };
}

/** Rejects a reference to a session that has no line. */
function rejectUnknownSessions(lines: readonly ScheduleLine[], exactlyOne: Schedule['exactlyOne']): void {
  const known = new Set(lines.map(({ session }) => session));
  for (const { number, variants, ...line } of [...lines, ...exactlyOne]) {
    const behind = variants.flatMap(({ expected }) =>
      expected.flatMap((one) => (one.type === 'waits' ? one.behind : [])),
    );
    const previous = 'change' in line && line.change?.type === 'hold' ? line.change.previous : [];
    const unknown = [...('sessions' in line ? line.sessions : []), ...behind, ...previous].find(
      (name) => !known.has(name),
    );
    if (unknown !== undefined)
      throw new ScheduleSyntaxError(number, `unknown session ${unknown}; the sessions are ${[...known].join(', ')}`);
  }
}

type Action<Union = ScheduleLine> = Union extends unknown ? Omit<Union, keyof Line> : never;

function actionOf(session: string, sql: string, number: number, hasWaited: boolean): Action {
  if (sql === '') {
    if (!hasWaited)
      throw new ScheduleSyntaxError(number, `${session} has no earlier statement that is expected to wait`);
    return { type: 'answer', session };
  }
  const [, event, rest = ''] = /^\[([\w ,-]+)\]\s*(.*)$/.exec(sql) ?? [];
  if (event === undefined) return { type: 'statement', session, sql, loseAnswer: false, eventually: false };
  if (event === 'lose answer' && rest !== '')
    return { type: 'statement', session, sql: rest, loseAnswer: true, eventually: false };
  if (event === 'eventually' && rest !== '')
    return { type: 'statement', session, sql: rest, loseAnswer: false, eventually: true };
  if ((event === 'drop' || event === 'reconnect' || event === 'release') && rest === '')
    return { type: 'event', session, event };
  const change = atLine(number, () => parseChangeAction(event, rest));
  if (change !== undefined)
    return { type: 'statement', session, sql: rest, loseAnswer: false, eventually: false, change };
  throw new ScheduleSyntaxError(
    number,
    `[${event}] is not valid here; use [drop], [reconnect], [release], [lose answer] SQL, [eventually] SQL, [hold] SQL, [cancel] or [finish]`,
  );
}

/** Adds the line number to a parser's error. */
function atLine<Result>(number: number, parse: () => Result): Result {
  try {
    return parse();
  } catch (error) {
    throw new ScheduleSyntaxError(number, error instanceof Error ? error.message : String(error));
  }
}
