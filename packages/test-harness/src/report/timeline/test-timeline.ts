import type { StatementRecord, TestChange, TestResult } from '@tikv-client/sql-test';
import { withoutRunTag } from '@tikv-client/sql-test/internal';
import type { TestRunResult } from '../../run/tests/run-result.js';
import { changeLines, comparisonVerdict } from '../comparison.js';
import { answerOf, placeOf } from '../failure-trace.js';
import { indexLines, orderTables, scheduleLines } from '../orders.js';
import { verdictOf } from '../test-summary.js';
import type { Timeline, TimelineEvent, TimelineKind, TimelineSection } from './timeline.js';

/** Builds a section for each test, with one lane for its steps and one for each session. */
export function testTimeline(run: TestRunResult): Timeline {
  const { passed, failed, skipped } = run.counts;
  const { comparison, failure, interrupted } = run;
  const isComplete = failure === undefined && !interrupted;
  const changes = new Map(comparison?.changes.map((change) => [change.id, change]));
  const verdict = `${verdictOf(run)}: ${passed} passed, ${failed} failed, ${skipped} skipped`;
  // Changed tests come first, then failed ones.
  const weight = ({ id, outcome }: TestResult): number => (changes.has(id) ? 2 : Number(outcome === 'failed'));
  const tests = run.tests.toSorted((a, b) => weight(b) - weight(a));
  return {
    title: `Tests on ${run.server}`,
    verdict: comparison === undefined || !isComplete ? verdict : `${comparisonVerdict(comparison)} (${verdict})`,
    ok: isComplete && (comparison === undefined ? run.ok : !comparison.changed),
    facts: [
      ...(failure === undefined ? [] : [['stopped by', failure] as const]),
      ['seed', String(run.seed)],
      ['started', new Date(run.startedAt).toISOString()],
      ['duration', `${(run.durationMs / 1000).toFixed(1)} s`],
      ['rerun', run.replay],
      ...(comparison === undefined ? [] : [['compared with', comparison.before] as const]),
    ],
    sections: tests.map((test) => sectionOf(test, changes.get(test.id))),
  };
}

function sectionOf(test: TestResult, change: TestChange | undefined): TimelineSection {
  const { failure, steps, statements, orders } = test;
  const sessions = [...new Set(statements.map(({ session }) => session))];
  const events: TimelineEvent[] = steps.map(({ title, startedMs, durationMs, outcome }) => ({
    lane: 0,
    atMs: startedMs,
    untilMs: startedMs + durationMs,
    kind: 'state',
    text: title,
    ...(outcome === 'failed' ? { detail: 'failed' } : {}),
  }));
  const calls = statements.map((one) => eventOf(one, statements, 1 + sessions.indexOf(one.session), test.durationMs));
  const failedAt = failedStatement(test);
  const failed = statements[failedAt];
  if (failed !== undefined) calls[failedAt] = { ...calls[failedAt]!, kind: 'verdict' };
  events.push(...calls);
  if (failure !== undefined) {
    const { message, expected, actual } = failure;
    const detail = expected === undefined ? undefined : `expected ${expected}, got ${actual ?? 'nothing'}`;
    const step = steps.find(({ outcome }) => outcome === 'failed');
    events.push({
      lane: 0,
      atMs: failure.atMs ?? (step === undefined ? test.durationMs : step.startedMs + step.durationMs),
      kind: 'verdict',
      text: message,
      detail,
    });
  }
  events.sort((a, b) => a.atMs - b.atMs);
  const statement = change?.answers[0]?.statement;
  const changedAt = events.findIndex(({ text }) => withoutRunTag(text) === statement);
  const opensAt = changedAt >= 0 || failed === undefined ? changedAt : events.indexOf(calls[failedAt]!);
  const left = test.statementsLeftOut > 0 ? [`${test.statementsLeftOut} more statements are not shown`] : [];
  const changed = change === undefined ? [] : ['changed:', ...changeLines(change, true)];
  const paragraphs = [
    changed.join('\n'),
    orders?.summary,
    orders && indexLines(orders).join('\n').trimEnd(),
    failure === undefined ? test.reason : failure.stack,
    ...test.notes,
    test.output,
    ...left,
  ].filter((part) => part !== undefined && part !== '');
  return {
    title: `${change === undefined ? '' : 'changed: '}${test.id.endsWith(test.title) ? test.id : `${test.id}: ${test.title}`}`,
    outcome: test.outcome,
    explanation: paragraphs.length === 0 ? undefined : paragraphs.join('\n\n'),
    failure: failure && {
      message: test.reason ?? failure.message,
      place: placeOf(failure),
      source: failure.source?.text,
      statement: failed && `${failed.session}: ${failed.statement}`,
      expected: failure.expected,
      actual: failure.actual,
    },
    ...(orders?.groups && {
      tables: orderTables(orders).map((table, at) => ({
        ...table,
        footer: scheduleLines(orders.groups![at]!, orders).join('\n'),
      })),
    }),
    warnings: [...(test.warnings ?? []), ...(test.cleanupFailures ?? []).map((one) => `clean-up failed: ${one}`)],
    lanes: ['test', ...sessions],
    events,
    ...(opensAt >= 0 && { opensAt }),
  };
}

/**
 * The index of the statement at which a test failed, or -1. The failure of a test written in code does not identify a
 * statement. In that case this returns the statement in flight for a timeout, and otherwise the last statement that
 * completed before the failure.
 */
function failedStatement({ failure, statements, statementsLeftOut }: TestResult): number {
  if (failure?.statement !== undefined) return failure.statement;
  if (failure === undefined || failure.kind === 'teardown' || statementsLeftOut > 0) return -1;
  const { atMs = Infinity } = failure;
  const before = [...statements.entries()].filter(([, one]) => one.session !== 'schema' && one.startedMs <= atMs);
  const endOf = ({ startedMs, durationMs = Infinity }: StatementRecord): number => startedMs + durationMs;
  const pending = before.find(([, one]) => endOf(one) > atMs || one.durationMs === undefined);
  if (failure.kind === 'timeout' && pending !== undefined) return pending[0];
  const completed = before.filter(([, one]) => one.durationMs !== undefined && endOf(one) <= atMs);
  return completed.toSorted(([, a], [, b]) => endOf(a) - endOf(b)).at(-1)?.[0] ?? -1;
}

function eventOf(one: StatementRecord, all: readonly StatementRecord[], lane: number, endMs: number): TimelineEvent {
  const untilMs = one.durationMs === undefined ? endMs : one.startedMs + one.durationMs;
  const answer = answerOf(one);
  const errno = one.errno === undefined ? '' : `${one.errno}: `;
  const detail = one.error === undefined ? answer : `${errno}${one.error}`;
  return {
    lane,
    atMs: one.startedMs,
    untilMs,
    kind: kindOf(one, all, untilMs),
    text: one.statement,
    detail: one.durationMs === undefined ? (one.answer ?? 'no response') : detail,
  };
}

/** A statement counts as waiting if another session's statement started and completed while it ran. */
function kindOf(one: StatementRecord, all: readonly StatementRecord[], untilMs: number): TimelineKind {
  if (one.error !== undefined || one.durationMs === undefined) return 'error';
  const overtaken = all.some(
    ({ session, startedMs, durationMs }) =>
      session !== one.session && startedMs > one.startedMs && startedMs + (durationMs ?? Infinity) <= untilMs,
  );
  return overtaken ? 'wait' : 'call';
}
