import type { StatementRecord, TestFailure, TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import { several } from './headline.js';

/** Statements of one test that are told where it fails. */
const mostTold = 12;
const longestAnswer = 120;

/**
 * What the sessions did until a test failed, to be done again by hand: `A: SELECT … => 1 row`. The notation is that of schedules.
 */
export function wayToFailure({ statements, statementsLeftOut }: TestResult): string[] {
  const own = statements.filter(({ session }) => session !== 'schema');
  const before = own.length - mostTold;
  const lines = own.slice(-mostTold).map((one) => `${one.session}: ${onOneLine(one.statement)} => ${answerOf(one)}`);
  if (before <= 0) return lines;
  return [
    `(${several(before + statementsLeftOut, 'statement')} before that: --report or --show-sql has them)`,
    ...lines,
  ];
}

/** `FILE:LINE` of a failure, as far as it is known. */
export function placeOf({ source, place }: TestFailure): string | undefined {
  if (source === undefined) return place;
  return source.file === undefined ? `line ${source.line}` : `${source.file}:${source.line}`;
}

/** Where a test failed, with the source line if the result has it. */
export function sourceLines(failure: TestFailure | undefined): string[] {
  const place = failure && placeOf(failure);
  if (place === undefined) return [];
  return [`at ${place}`, ...(failure?.source === undefined ? [] : [`  ${onOneLine(failure.source.text)}`])];
}

export function onOneLine(statement: string): string {
  return statement.replaceAll(/\s+/g, ' ').trim();
}

/** In a few words. */
export function answerOf({ answer, durationMs, errno, error, rows, affectedRows = 0 }: StatementRecord): string {
  if (answer !== undefined && (error === undefined || errno !== undefined)) return shorten(answer, longestAnswer);
  if (errno !== undefined) return `error ${errno}`;
  if (error !== undefined) return 'given up';
  if (durationMs === undefined) return 'no answer';
  if (rows === undefined) return `${affectedRows} changed`;
  return `${rows} ${rows === 1 ? 'row' : 'rows'}`;
}
