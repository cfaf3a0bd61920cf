import type { TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import type { TestRunResult } from '../run/tests/run-result.js';
import { counted, plural } from './headline.js';
import { orderLines } from './orders.js';
import { answerOf, onOneLine, sourceLines, statementsBeforeFailure } from './failure-trace.js';

/** The number of failures that are shown with their statements. */
const maxTraces = 3;
/** Of the tests that failed for the same reason before their first statement, this many are shown individually. */
const maxIdenticalFailures = 3;
const maxListLength = 200;
const maxRemarks = 20;

/** Formats the summary of a test run: failures, warnings, reasons for skipping and the verdict. */
export function formatTestSummary(run: TestRunResult): string {
  const { counts, tests } = run;
  const failed = tests.filter(({ outcome }) => outcome === 'failed');
  const traced = failed.filter(({ statements }) => statements.length > 0).slice(0, maxTraces);
  const { shown, repeated } = withoutRepetition(failed);
  const lines = shown.flatMap((test) => [
    `FAILED ${test.id} (${kindOf(test)}) ${test.title}`,
    ...indented(test.reason ?? ''),
    ...sourceLines(test.failure).flatMap(indented),
    ...printedLines(test).slice(-10),
    // Only the first few failures show their statements, because later failures often follow from those.
    ...(traced.includes(test) ? statementsBeforeFailure(test).map((line) => `         ${line}`) : []),
  ]);
  lines.unshift(...tests.flatMap(orderLines));
  for (const [reason, ids] of repeated) {
    lines.push(`FAILED ${ids.length} more for the same reason: ${shorten(ids.join(', '), maxListLength)}`);
    lines.push(...indented(reason));
  }
  if (shown.some((test) => test.statements.length > 0 && !traced.includes(test)))
    lines.push('for the statements of the other failures, use --report or --show-sql');
  lines.push(...listed('warning', tests, ({ warnings }) => warnings));
  lines.push(...listed('clean-up failed', tests, ({ cleanupFailures }) => cleanupFailures));
  const reasons = new Map<string, number>();
  for (const { outcome, reason = '' } of tests)
    if (outcome === 'skipped') reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
  for (const [reason, count] of reasons) lines.push(`skipped ${count}: ${reason}`);
  const bare = tests.filter(
    // Every passing Python handler has one assertion, the check of its final state. A count of 1 means no `assert`.
    ({ suite, outcome, assertions }) => suite === 'python' && outcome === 'passed' && assertions === 1,
  );
  if (bare.length > 0)
    lines.push(
      `${bare.length} passed without an assert, which shows only that no statement failed: ${shorten(bare.map(({ title }) => title).join(', '), maxListLength)}`,
    );
  const small = tests.filter(({ belowNominalSize }) => belowNominalSize !== undefined).length;
  if (small > 0) lines.push(`${small} ran below their nominal size: --scale 1 runs them in full`);
  if (run.failure !== undefined) lines.push(`stopped: ${run.failure}`);
  if (lines.length > 0) lines.push('');
  // After fuzzing, "1 found" would read as one finding.
  const isFuzzing = tests.length === 1 && tests[0]?.id === 'fuzz' && tests[0].suite === 'schedules';
  const total = isFuzzing ? '1 test' : `${counted(tests.length)} found`;
  const seconds = (run.durationMs / 1000).toFixed(1);
  lines.push(
    `${run.server}, ${seconds} s, seed ${run.seed}`,
    `${verdictOf(run)}: ${total} · ${counts.passed} passed · ${counts.failed} failed · ${counts.skipped} skipped · ${plural(run.assertions, 'assertion')} held`,
    `rerun: ${run.replay}`,
  );
  return lines.join('\n');
}

/** A line for each distinct warning or clean-up failure, up to `maxRemarks`. Neither affects the verdict. */
function listed(
  label: string,
  tests: readonly TestResult[],
  remarksOf: (test: TestResult) => readonly string[] | undefined,
): string[] {
  const lines = [
    ...new Set(tests.flatMap((test) => (remarksOf(test) ?? []).map((one) => `${label}: ${test.id}: ${one}`))),
  ];
  if (lines.length <= maxRemarks) return lines;
  return [...lines.slice(0, maxRemarks), `${label}: ${lines.length - maxRemarks} more (see --report or --json)`];
}

/**
 * Groups tests that failed for the same reason before their first statement. An unreachable server fails every test
 * with the same message, and listing them all would bury the earlier failures.
 */
function withoutRepetition(failed: readonly TestResult[]): {
  readonly shown: readonly TestResult[];
  readonly repeated: ReadonlyMap<string, readonly string[]>;
} {
  const shown: TestResult[] = [];
  const seen = new Map<string, number>();
  const repeated = new Map<string, string[]>();
  for (const test of failed) {
    const { reason = '', statements } = test;
    const times = seen.get(reason) ?? 0;
    if (statements.length > 0 || times < maxIdenticalFailures) shown.push(test);
    else repeated.set(reason, [...(repeated.get(reason) ?? []), test.id]);
    if (statements.length === 0) seen.set(reason, times + 1);
  }
  return { shown, repeated };
}

/** The verdict of a run. */
export function verdictOf({ ok, interrupted, failure, tests, counts }: TestRunResult): string {
  if (counts.failed > 0 || failure !== undefined) return 'FAILED';
  if (interrupted) return 'INTERRUPTED';
  if (tests.length === counts.skipped) return 'NOTHING RAN';
  return ok ? 'OK' : 'FAILED';
}

/** The line that is printed when a test finishes. */
export function testLine(test: TestResult): string {
  const mark = { passed: 'ok', failed: 'FAILED', skipped: 'skipped' }[test.outcome];
  const why = test.outcome === 'passed' ? plural(test.assertions, 'assertion') : (test.reason ?? '');
  return `${mark.padEnd(7)} ${test.id} (${Math.round(test.durationMs)} ms) ${why.split('\n')[0] ?? ''}`.trimEnd();
}

/** A line for each statement of a test. */
export function statementLines(test: TestResult): string[] {
  return test.statements.map((one) => {
    const { session, statement, startedMs, durationMs } = one;
    const answer = one.errno === undefined ? answerOf(one) : (one.error ?? '');
    const took = durationMs === undefined ? answer : `${answer}, ${durationMs.toFixed(1)} ms`;
    return `  ${startedMs.toFixed(1).padStart(8)} ms [${session}] ${onOneLine(statement)} -> ${took}`;
  });
}

/** A test's notes and a plugin's output. */
export function printedLines({ notes, output = '' }: Pick<TestResult, 'notes' | 'output'>): string[] {
  const printed = output.trimEnd();
  return [...notes, ...(printed === '' ? [] : printed.split('\n'))].map((line) => `     | ${line}`);
}

function kindOf({ failure }: TestResult): string {
  return failure === undefined ? 'error' : failure.kind;
}

function indented(text: string): string[] {
  return text.split('\n').map((line) => `       ${line}`);
}
