import type { Capability } from '@tikv-client/sql-session';
import { checkText, isCapability } from '@tikv-client/sql-session/internal';
import { parseExpectations } from './expectation.js';
import type { Expectation } from './expectation.js';
import { parseFacts } from './facts.js';
import { hideQuoted, splitComment, withSessionInFront } from './quoted-text.js';

/** What holds for a run: the server, the isolation level, settings. Lines may expect different things under each. */
export interface Variant {
  /** All must hold: `tidb`, `read committed`, `innodb_lock_wait_timeout=1`. None: always. */
  readonly when: readonly string[];
  readonly expected: readonly Expectation[];
}

interface Line {
  /** In the text, from 1. */
  readonly number: number;
  /** The last line of the text that belongs to it. */
  readonly until: number;
  readonly text: string;
  /** In the order of the text: the last one that holds counts. */
  readonly variants: readonly Variant[];
}

export type ScheduleLine = Line &
  (
    | {
        readonly type: 'statement';
        readonly session: string;
        readonly sql: string;
        readonly loseAnswer: boolean;
        readonly eventually: boolean;
      }
    /** The answer of the statement that this session waits with. */
    | { readonly type: 'answer'; readonly session: string }
    | { readonly type: 'event'; readonly session: string; readonly event: 'drop' | 'reconnect' | 'release' }
  );

export interface QueryLine extends Line {
  readonly sql: string;
}

export interface Schedule {
  /** The comment at its head. */
  readonly title: string;
  /** What the server must be able to do. */
  readonly needs: readonly Capability[];
  /** Asked before all sessions. */
  readonly setup: readonly QueryLine[];
  readonly lines: readonly ScheduleLine[];
  /** Looked at when all sessions have ended. */
  readonly finally: readonly QueryLine[];
  /** Looked at after every line, too. */
  readonly always: readonly QueryLine[];
  /** How many of some sessions must have had that answer. */
  readonly exactlyOne: readonly (Line & { readonly sessions: readonly string[] })[];
  /** Answers of what waited are taken down where no line tells them. Default false: they are missed. */
  readonly isRecorded?: boolean | undefined;
}

/** A schedule that cannot be read; the message names the line. */
export class ScheduleSyntaxError extends Error {
  override readonly name = 'ScheduleSyntaxError';
  readonly line: number;

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
    this.line = line;
  }
}

interface Entry {
  readonly number: number;
  until: number;
  readonly who: string;
  sql: string;
  readonly variants: Variant[];
}

/** Reads the text of a schedule. Throws ScheduleSyntaxError. */
export function parseSchedule(text: string): Schedule {
  checkText('schedule', text);
  const title: string[] = [];
  const entries: Entry[] = [];
  for (const [place, raw] of text.split('\n').entries()) {
    const number = place + 1;
    const line = withSessionInFront(raw);
    if (line === '') continue;
    if (/^(?:#|--\s)/.test(line)) {
      if (entries.length === 0) title.push(line.replace(/^(?:#|--)/, '').trim());
      continue;
    }
    const [code] = splitComment(line);
    const head = /^(exactly one of \w+(?:, *\w+)*|\w+):(?:\s+(.*))?$/s.exec(code);
    if (head === null) refusePasted(code, number);
    const last = entries.at(-1);
    if (head !== null) entries.push({ number, until: number, who: head[1] ?? '', sql: '', variants: [] });
    else if (last === undefined) throw new ScheduleSyntaxError(number, 'a line begins with a session: A: SELECT 1');
    const entry = entries.at(-1) as Entry;
    entry.until = number;
    readPart(entry, number, head === null ? code : (head[2] ?? ''));
  }
  return assemble(title.join(' '), entries);
}

/** What would otherwise be taken for a part of the statement above. */
function refusePasted(code: string, number: number): void {
  if (
    /^(?:\+-+\+|\|(?!\|)|\*{3,} *\d+\. row|Query OK|Empty set|\d+ rows? in set|ERROR \d|\w+(?: \[[^\]]*\])?> )/i.test(
      code,
    )
  )
    throw new ScheduleSyntaxError(
      number,
      `an answer stands behind its statement: A: SELECT 1 => (1, 'a'), (2, 'b'); leave out what a terminal shows`,
    );
  const name = /^([^:()=]+):(?:\s|$)/.exec(hideQuoted(code))?.[1];
  if (name !== undefined)
    throw new ScheduleSyntaxError(number, `${name}: names of sessions have letters, digits and _ alone`);
}

/** A part of a statement, what it is to answer, or both. */
function readPart(entry: Entry, number: number, text: string): void {
  const arrow = /(?:^|\s)=>\s/.exec(hideQuoted(text));
  const before = (arrow === null ? text : text.slice(0, arrow.index)).trim();
  const condition = /^when (.+)$/.exec(before);
  if (condition === null || arrow === null) entry.sql = `${entry.sql} ${before}`.trim();
  if (arrow === null) return;
  try {
    const when = condition?.[1] === undefined ? [] : parseFacts(condition[1]);
    entry.variants.push({ when, expected: parseExpectations(text.slice(arrow.index + arrow[0].length).trim()) });
  } catch (error) {
    throw new ScheduleSyntaxError(number, error instanceof Error ? error.message : String(error));
  }
}

function assemble(title: string, entries: readonly Entry[]): Schedule {
  const needs: Capability[] = [];
  const setup: QueryLine[] = [];
  const lines: ScheduleLine[] = [];
  const last: QueryLine[] = [];
  const always: QueryLine[] = [];
  const exactlyOne: (Line & { sessions: readonly string[] })[] = [];
  for (const { number, until, who, sql, variants } of entries) {
    const line = { number, until, variants, text: sql === '' ? `${who}:` : `${who}: ${sql}` };
    const group = /^exactly one of (.+)$/.exec(who)?.[1];
    if (group !== undefined) exactlyOne.push({ ...line, sessions: group.split(/, */) });
    else if (who === 'needs') {
      if (!isCapability(sql)) throw new ScheduleSyntaxError(number, `no capability is called ${sql}`);
      needs.push(sql);
    } else if (who === 'setup') setup.push({ ...line, sql });
    else if (who === 'finally') last.push({ ...line, sql });
    else if (who === 'always') always.push({ ...line, sql });
    else lines.push({ ...line, ...actionOf(who, sql, number, lines) });
  }
  refuseStrangers(lines, exactlyOne);
  return { title, needs, setup, lines, finally: last, always, exactlyOne };
}

/** Sessions that are spoken of must do something. */
function refuseStrangers(lines: readonly ScheduleLine[], exactlyOne: Schedule['exactlyOne']): void {
  const known = new Set(lines.map(({ session }) => session));
  for (const { number, variants, ...line } of [...lines, ...exactlyOne]) {
    const behind = variants.flatMap(({ expected }) =>
      expected.flatMap((one) => (one.type === 'waits' ? one.behind : [])),
    );
    const stranger = [...('sessions' in line ? line.sessions : []), ...behind].find((name) => !known.has(name));
    if (stranger !== undefined)
      throw new ScheduleSyntaxError(number, `no line is of a session ${stranger}, only of ${[...known].join(', ')}`);
  }
}

type Action<Union = ScheduleLine> = Union extends unknown ? Omit<Union, keyof Line> : never;

function actionOf(session: string, sql: string, number: number, before: readonly ScheduleLine[]): Action {
  if (sql === '') {
    const may = before.some(
      (line) =>
        line.session === session && line.variants.some(({ expected }) => expected.some(({ type }) => type === 'waits')),
    );
    if (!may) throw new ScheduleSyntaxError(number, `${session} has no statement that waits`);
    return { type: 'answer', session };
  }
  const [, event, rest = ''] = /^\[([\w ]+)\]\s*(.*)$/.exec(sql) ?? [];
  if (event === undefined) return { type: 'statement', session, sql, loseAnswer: false, eventually: false };
  if (event === 'lose answer' && rest !== '')
    return { type: 'statement', session, sql: rest, loseAnswer: true, eventually: false };
  if (event === 'eventually' && rest !== '')
    return { type: 'statement', session, sql: rest, loseAnswer: false, eventually: true };
  if ((event === 'drop' || event === 'reconnect' || event === 'release') && rest === '')
    return { type: 'event', session, event };
  throw new ScheduleSyntaxError(
    number,
    `[${event}] is not [drop], [reconnect], [release], [lose answer] SQL or [eventually] SQL`,
  );
}
