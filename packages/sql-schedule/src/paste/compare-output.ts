import { describeExpectations } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { Literal } from '../syntax/literal.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { quote, unquote } from '../syntax/quoted-text.js';
import { isSession } from './model.js';
import type { Reading, ReportedResult, Step } from './model.js';
import { isPlainRead } from './sql-shape.js';

const lockWaitTimeout = 1205;

/** Formats a reported result in schedule syntax. */
export function describeReported(result: ReportedResult): string {
  if (result.type === 'waits') return 'waits';
  if (result.type === 'error') return `error ${result.code}`;
  if (result.type === 'changed') return `${result.rows} changed`;
  const rows = result.rows.map((row) =>
    row.map((cell) => (/^(?:NULL|-?\d+(?:\.\d+)?)$/.test(cell) ? cell : quote(cell))),
  );
  if (rows.length === 0) return 'no rows';
  return rows.length === 1 && rows[0]?.length === 1
    ? rows.join('')
    : rows.map((row) => `(${row.join(', ')})`).join(', ');
}

/**
 * Compares the output shown in a pasted bug report with this server's results, which are in `recorded`. Returns the
 * lines to print: a verdict, then the differences or the report's lines that were not compared.
 *
 * @param isComplete Whether the run reached the end. If not, a statement without a result may not have run.
 */
export function compareOutput({ steps, uncompared }: Reading, recorded: Schedule, isComplete: boolean): string[] {
  const differences: string[] = [];
  let compared = 0;
  const results = resultsOf(recorded);
  const statements = steps.filter(({ session, sql }) => isSession(session) && !sql.startsWith('=>'));
  for (const [at, step] of statements.entries()) {
    const { first, last } = results[at] ?? {};
    for (const reported of step.reported) {
      const isLeftWaiting = isComplete && last === undefined && first !== undefined;
      const written = reported.type === 'waits' || isLeftWaiting ? first : last;
      if (written === undefined && !isComplete) continue;
      // A successful BEGIN or COMMIT has no recorded result, and its success is no evidence of a reproduction.
      if (written === undefined && reported.type === 'changed' && reported.rows === 0) continue;
      compared++;
      const actual = written ?? [{ type: 'done' }];
      // A statement that still waits at the end would time out, as the reporter's did.
      if (isLeftWaiting && reported.type === 'error' && reported.code === lockWaitTimeout) continue;
      if (!actual.some((one) => agrees(reported, one, step)))
        differences.push(
          `  line ${step.line} of the report, ${step.session}: ${step.sql}`,
          `    the report has ${describeReported(reported)}; this server gives ${describeExpectations(actual)}`,
        );
    }
  }
  const count = `${compared} ${compared === 1 ? 'result' : 'results'}`;
  if (differences.length > 0)
    return [
      `Not reproduced: this server differs from the report in ${differences.length / 2} of ${count}.`,
      ...differences,
    ];
  if (!isComplete) return [`Not compared: the run stopped early, after ${count} that the report also has.`];
  const unread = uncompared.map(({ line, text }) => `  line ${line} of the report was not compared: ${text}`);
  if (compared === 0) return ['Not compared: the report has no client output that belongs to a step.', ...unread];
  const unreadLines = new Set(uncompared.map(({ line }) => line));
  const agreement = `this server agrees with the report in ${compared} of ${count}`;
  return [
    unread.length === 0
      ? `Reproduced: ${agreement}.`
      : `Partly compared: ${agreement}, but the report may state more. Check these lines yourself.`,
    ...unread,
    ...statements
      .filter(({ sql, reported }) => isPlainRead(sql) && reported.length === 0)
      .filter(({ until }) => !unreadLines.has(until))
      .map(({ line }) => `  line ${line} of the report shows no output, so it was not compared`),
  ];
}

interface Results {
  /** The statement's immediate result, which may be a wait. */
  readonly first: readonly Expectation[] | undefined;
  last: readonly Expectation[] | undefined;
}

/** Returns the results of each statement, in order. A statement that waited has its final result on a later line. */
function resultsOf({ lines }: Schedule): Results[] {
  const results: Results[] = [];
  const latest = new Map<string, Results>();
  for (const { type, session, variants } of lines) {
    const expected = variants[0]?.expected;
    const waiting = latest.get(session);
    if (type === 'answer' && waiting !== undefined) waiting.last = expected;
    else {
      const one = { first: expected, last: expected?.[0]?.type === 'waits' ? undefined : expected };
      results.push(one);
      latest.set(session, one);
    }
  }
  return results;
}

function agrees(reported: ReportedResult, actual: Expectation, { sql }: Step): boolean {
  if (reported.type === 'waits') return actual.type === 'waits';
  if (reported.type === 'error') return actual.type === 'error' && actual.which === reported.code;
  if (reported.type === 'changed') return actual.type === 'changed' && actual.rows === reported.rows;
  if (actual.type !== 'rows') return false;
  const unmatched = actual.rows.map((row) => row.map(asPrinted));
  // Without ORDER BY, a server may return rows in any order.
  const isOrdered = /\border\s+by\b/i.test(sql);
  for (const row of reported.rows) {
    const at = unmatched.findIndex(
      (cells) => cells.length === row.length && cells.every((cell, place) => isSameCell(row[place] ?? '', cell)),
    );
    if (at < 0 || (isOrdered && at > 0)) return false;
    unmatched.splice(at, 1);
  }
  return unmatched.length === 0;
}

/**
 * Compares two cells. `$schema` in a recorded result matches any name, because the reporter used a different schema.
 */
function isSameCell(reported: string, actual: string): boolean {
  if (!actual.includes('$schema')) return normalized(reported) === normalized(actual);
  const parts = actual.split('$schema').map((part) => part.replaceAll(/\W/g, String.raw`\$&`));
  return new RegExp(`^${parts.join(String.raw`\w+`)}$`).test(reported);
}

function asPrinted({ kind, text }: Literal): string {
  if (kind === 'bytes') return `0x${text.slice(2, -1)}`;
  return kind === 'text' ? unquote(text).trim() : text;
}

/** Normalizes a cell, because clients print bytes as hexadecimal or as text, and `2.50` equals `2.5`. */
function normalized(cell: string): string {
  if (/^0x(?:[\da-f]{2})*$/i.test(cell)) return Buffer.from(cell.slice(2), 'hex').toString('latin1');
  return /^-?\d+\.\d+$/.test(cell) ? cell.replace(/\.?0+$/, '') : cell;
}
