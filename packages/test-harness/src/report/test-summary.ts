import type { TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import type { TestRunResult } from '../run/tests/run-result.js';
import { counted, several } from './headline.js';
import { answerOf, onOneLine, sourceLines, wayToFailure } from './way-to-failure.js';

/** Failures whose statements are told. */
const mostWays = 3;
/** Tests that failed before they asked anything, for the same reason, and are told one by one. */
const mostAlike = 3;
const longestList = 200;
const maxRemarks = 20;

/** What a person wants to know of a run of tests: failures with their reasons, why some were skipped, the verdict. */
export function formatTestSummary(run: TestRunResult): string {
  const { counts, tests } = run;
  const failed = tests.filter(({ outcome }) => outcome === 'failed');
  const toldInFull = failed.filter(({ statements }) => statements.length > 0).slice(0, mostWays);
  const { told, repeated } = withoutRepetition(failed);
  const lines = told.flatMap((test) => [
    `FAILED ${test.id} (${kindOf(test)}) ${test.title}`,
    ...indented(test.reason ?? ''),
    ...sourceLines(test.failure).flatMap(indented),
    ...printedLines(test).slice(-10),
    // Where much fails, one often fails because of the other, and the first few tell why.
    ...(toldInFull.includes(test) ? wayToFailure(test).map((line) => `         ${line}`) : []),
  ]);
  for (const [reason, ids] of repeated) {
    lines.push(`FAILED ${ids.length} more for the same reason: ${shorten(ids.join(', '), longestList)}`);
    lines.push(...indented(reason));
  }
  if (told.some((test) => test.statements.length > 0 && !toldInFull.includes(test)))
    lines.push('how it came to the other failures: --report or --show-sql');
  lines.push(...listed('warning', tests, ({ warnings }) => warnings));
  lines.push(...listed('clean-up failed', tests, ({ cleanupFailures }) => cleanupFailures));
  const reasons = new Map<string, number>();
  for (const { outcome, reason = '' } of tests)
    if (outcome === 'skipped') reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
  for (const [reason, count] of reasons) lines.push(`skipped ${count}: ${reason}`);
  const bare = tests.filter(
    // The state that a handler in Python ends in is one.
    ({ suite, outcome, assertions }) => suite === 'python' && outcome === 'passed' && assertions === 1,
  );
  if (bare.length > 0)
    lines.push(
      `${bare.length} passed without an assert, which shows only that nothing was refused: ${shorten(bare.map(({ title }) => title).join(', '), longestList)}`,
    );
  const small = tests.filter(({ belowNominalSize }) => belowNominalSize !== undefined).length;
  if (small > 0) lines.push(`${small} ran below their nominal size: --scale 1 runs them in full`);
  if (lines.length > 0) lines.push('');
  const seconds = (run.durationMs / 1000).toFixed(1);
  lines.push(
    `${run.server}, ${seconds} s, seed ${run.seed}`,
    `${verdictOf(run)}: ${counted(tests.length)} found · ${counts.passed} passed · ${counts.failed} failed · ${counts.skipped} skipped · ${several(run.assertions, 'assertion')} held`,
    `again: ${run.replay}`,
  );
  return lines.join('\n');
}

/** A line for each distinct remark. Remarks do not affect the verdict. */
function listed(
  label: string,
  tests: readonly TestResult[],
  remarksOf: (test: TestResult) => readonly string[] | undefined,
): string[] {
  const lines = [
    ...new Set(tests.flatMap((test) => (remarksOf(test) ?? []).map((one) => `${label}: ${test.id}: ${one}`))),
  ];
  if (lines.length <= maxRemarks) return lines;
  return [...lines.slice(0, maxRemarks), `${label}: ${lines.length - maxRemarks} more, which --report and --json have`];
}

/** A server that is gone fails every test with the same words, and hides what failed before. */
function withoutRepetition(failed: readonly TestResult[]): {
  readonly told: readonly TestResult[];
  readonly repeated: ReadonlyMap<string, readonly string[]>;
} {
  const told: TestResult[] = [];
  const seen = new Map<string, number>();
  const repeated = new Map<string, string[]>();
  for (const test of failed) {
    const { reason = '', statements } = test;
    const times = seen.get(reason) ?? 0;
    if (statements.length > 0 || times < mostAlike) told.push(test);
    else repeated.set(reason, [...(repeated.get(reason) ?? []), test.id]);
    if (statements.length === 0) seen.set(reason, times + 1);
  }
  return { told, repeated };
}

/** One word for a run. */
export function verdictOf({ ok, interrupted, tests, counts }: TestRunResult): string {
  if (counts.failed > 0) return 'FAILED';
  if (interrupted) return 'INTERRUPTED';
  if (tests.length === counts.skipped) return 'NOTHING RAN';
  return ok ? 'OK' : 'FAILED';
}

/** A line as a test ends. */
export function testLine(test: TestResult): string {
  const mark = { passed: 'ok', failed: 'FAILED', skipped: 'skipped' }[test.outcome];
  const why = test.outcome === 'passed' ? several(test.assertions, 'assertion') : (test.reason ?? '');
  return `${mark.padEnd(7)} ${test.id} (${Math.round(test.durationMs)} ms) ${why.split('\n')[0] ?? ''}`.trimEnd();
}

/** What its sessions asked, a line each. */
export function statementLines(test: TestResult): string[] {
  return test.statements.map((one) => {
    const { session, statement, startedMs, durationMs } = one;
    const answer = one.errno === undefined ? answerOf(one) : (one.error ?? '');
    const took = durationMs === undefined ? answer : `${answer}, ${durationMs.toFixed(1)} ms`;
    return `  ${startedMs.toFixed(1).padStart(8)} ms [${session}] ${onOneLine(statement)} -> ${took}`;
  });
}

/** What a test noted for its reader, and what a plugin printed. */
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
