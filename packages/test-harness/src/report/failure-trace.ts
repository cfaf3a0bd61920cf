import type { StatementRecord, TestFailure, TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import { plural } from './headline.js';

/** The number of statements shown for a failed test. */
const maxStatements = 12;
const maxResultLength = 120;
/** The connections that create the schema, and that hold a schema change. */
const internalSession = /^schema$|-(?:watcher|holder\d)$/;

/** The last statements of a failed test, in schedule syntax so that they can be repeated: `A: SELECT … => 1 row`. */
export function statementsBeforeFailure({ statements, statementsLeftOut }: TestResult): string[] {
  const own = statements.filter(({ session }) => !internalSession.test(session));
  const before = own.length - maxStatements;
  const lines = own
    .slice(-maxStatements)
    .map((one) => `${one.session}: ${onOneLine(one.statement)} => ${answerOf(one)}`);
  if (before <= 0) return lines;
  return [`(${plural(before + statementsLeftOut, 'earlier statement')} omitted; see --report or --show-sql)`, ...lines];
}

/** `FILE:LINE` of a failure, as far as it is known. */
export function placeOf({ source, place }: TestFailure): string | undefined {
  if (source === undefined) return place;
  return source.file === undefined ? `line ${source.line}` : `${source.file}:${source.line}`;
}

/** Where a test failed, as far as the result has it: the step or workflow state, the place and the source line. */
export function sourceLines(failure: TestFailure | undefined): string[] {
  if (failure === undefined) return [];
  const { message, steps, source } = failure;
  const step = `in ${steps.join(' > ')}`;
  const place = placeOf(failure);
  return [
    // The message of a Python handler already names its state.
    ...(steps.length === 0 || [` ${step}:`, `(${step})`].some((form) => message.includes(form)) ? [] : [step]),
    ...(place === undefined ? [] : [`at ${place}`]),
    ...(source === undefined ? [] : [`  ${onOneLine(source.text)}`]),
  ];
}

export function onOneLine(statement: string): string {
  return statement.replaceAll(/\s+/g, ' ').trim();
}

/** A statement's result in a few words. */
export function answerOf({ answer, durationMs, errno, error, rows, affectedRows = 0 }: StatementRecord): string {
  // Saved results contain the text 'asked of a mock'. It is translated only for display, because changing the stored
  // text would show up as a difference from the results of earlier releases.
  if (answer === 'asked of a mock') return 'mock result';
  if (answer !== undefined && (error === undefined || errno !== undefined)) return shorten(answer, maxResultLength);
  if (errno !== undefined) return `error ${errno}`;
  if (error !== undefined) return 'abandoned';
  if (durationMs === undefined) return 'no response';
  if (rows === undefined) return `${affectedRows} changed`;
  return `${rows} ${rows === 1 ? 'row' : 'rows'}`;
}
