import { buildFacts, changedSettings } from '@tikv-client/sql-session/internal';
import type { StatementRecord, TestResult } from '@tikv-client/sql-test';
import { SaxesParser } from 'saxes';
import { expect, test } from 'vitest';
import type { TestRunResult } from '../run/tests/run-result.js';
import { sourceLines } from './failure-trace.js';
import { renderJunit } from './junit.js';
import { formatTestSummary } from './test-summary.js';
import { testTimeline } from './timeline/test-timeline.js';

function failed(id: string, statements: readonly StatementRecord[]): TestResult {
  return {
    id,
    suite: 's',
    title: 'rows are found',
    tags: [],
    outcome: 'failed',
    reason: 'expected 1 row',
    assertions: 0,
    steps: [],
    notes: [],
    statements,
    statementsLeftOut: 0,
    seed: '1',
    startedAt: 0,
    durationMs: 1,
  };
}

function run(tests: readonly TestResult[]): TestRunResult {
  return {
    kind: 'tests',
    format: 1,
    ok: false,
    interrupted: false,
    server: 'db',
    seed: 1,
    replay: 'tikv-harness run',
    startedAt: 0,
    durationMs: 1,
    counts: { passed: 0, failed: tests.length, skipped: 0 },
    assertions: 0,
    tests,
  };
}

test("a failure lists the sessions' statements, so that it can be repeated by hand", () => {
  const sent = { session: 'A', startedMs: 0, durationMs: 1 };
  const text = formatTestSummary(
    run([
      failed('x-1', [
        { ...sent, session: 'schema', statement: 'CREATE DATABASE x' },
        { ...sent, statement: 'INSERT INTO t\n  VALUES (1)', affectedRows: 1 },
        { ...sent, session: 'B', statement: 'SELECT 1 FROM t FOR UPDATE', errno: 1205, error: 'too long' },
        { session: 'B', startedMs: 2, statement: 'SELECT 2', rows: undefined },
        { ...sent, statement: 'SELECT * FROM t', rows: 2 },
      ]),
    ]),
  );
  expect(
    text
      .split('\n')
      .slice(0, 6)
      .map((line) => line.trim()),
  ).toEqual([
    'FAILED x-1 (error) rows are found',
    'expected 1 row',
    'A: INSERT INTO t VALUES (1) => 1 changed',
    'B: SELECT 1 FROM t FOR UPDATE => error 1205',
    'B: SELECT 2 => no response',
    'A: SELECT * FROM t => 2 rows',
  ]);
});

test('long lists of statements and failures are truncated, with a hint on how to see the rest', () => {
  const many = Array.from({ length: 20 }, (_, at) => ({ session: 'A', statement: `SELECT ${at}`, startedMs: at }));
  const text = formatTestSummary(run(['a', 'b', 'c', 'd'].map((id) => failed(id, many))));
  expect(text.match(/8 earlier statements omitted; see --report or --show-sql/g)).toHaveLength(3);
  expect(text.match(/A: SELECT 19/g)).toHaveLength(3);
  expect(text).toContain('for the statements of the other failures, use --report or --show-sql');
});

test('a failure that many tests share before their first statement is reported once', () => {
  const gone = Array.from({ length: 90 }, (_, at) => failed(`x-${at}`, []));
  const lines = formatTestSummary(
    run([failed('first', [{ session: 'A', statement: 'SELECT 1', startedMs: 0 }]), ...gone]),
  );
  expect(lines.match(/^FAILED x-/gm)).toHaveLength(3);
  expect(lines).toMatch(/^FAILED 87 more for the same reason: x-3, x-4, .*…\n +expected 1 row$/m);
  expect(lines).toContain('91 failed');
});

test('describes a TiDB build and its non-default settings', () => {
  const versionText =
    'Release Version: v8.1.0\nEdition: Community\nGit Commit Hash: 945d07c5d5c7a1ae212f6013adfb187f2de24b23\nStore: tikv';
  expect(buildFacts(versionText)).toEqual(['commit 945d07c5d5c7', 'store tikv']);
  expect(buildFacts('')).toEqual([]);
  const settings = [
    ['autocommit', 'ON'],
    ['tidb_txn_mode', ''],
    ['transaction_isolation', 'READ-COMMITTED'],
  ];
  expect(changedSettings(settings)).toEqual(['tidb_txn_mode=', 'transaction_isolation=READ-COMMITTED']);
});

test('the timeline lists failed tests first, and shows each failure before the teardown', () => {
  const statement = { session: 'schema', statement: 'DROP DATABASE th_1', startedMs: 3, durationMs: 1 };
  const failure = { kind: 'assertion', message: 'expected 1 row', steps: [], atMs: 2 } as const;
  const good = { ...failed('good', []), outcome: 'passed', reason: undefined } as const;
  const { sections } = testTimeline(run([good, { ...failed('bad', [statement]), failure, durationMs: 5 }]));
  expect(sections.map(({ title }) => title)).toEqual(['bad: rows are found', 'good: rows are found']);
  expect(sections[0]?.events.map(({ text }) => text)).toEqual(['expected 1 row', 'DROP DATABASE th_1']);
});

test('the summary and the JUnit file name the step or workflow state that failed', () => {
  const failure = { kind: 'assertion', message: 'expected 1 row', steps: ['shop', 'counting'] } as const;
  const result = run([{ ...failed('x-1', []), failure }]);
  for (const report of [formatTestSummary(result), renderJunit(result)]) expect(report).toContain('in shop > counting');
  const named = { kind: 'error', message: 'KeyError in counting: 1', steps: ['counting'] } as const;
  expect(formatTestSummary(run([{ ...failed('x-1', []), failure: named }]))).not.toMatch(/^ +in counting$/m);
});

test("a test's notes are in every report", () => {
  const noted = run([{ ...failed('x-1', []), notes: ['120 transfers'] }]);
  const reports = [formatTestSummary(noted), renderJunit(noted), JSON.stringify(testTimeline(noted))];
  expect(reports.map((text) => text.includes('120 transfers'))).toEqual([true, true, true]);
});

test('JUnit times are rounded to milliseconds', () => {
  expect(renderJunit(run([{ ...failed('x', []), durationMs: 14_164.158_992 }]))).toContain('time="14.164"');
});

test('JUnit XML is well-formed and keeps any text', () => {
  const text = 'a ]]> b ]]> <c d="&amp;"> \u001b[31m \0 \uffff \ud800 😀';
  const failure = { kind: 'assertion', message: text, steps: [], expected: text, actual: text } as const;
  const found: string[] = [];
  const parser = new SaxesParser();
  parser.on('text', (content) => found.push(content));
  parser.on('cdata', (content) => found.push(content));
  parser.on('opentag', ({ attributes }) => found.push(...Object.values(attributes)));
  parser.write(renderJunit(run([{ ...failed('x', []), title: text, output: text, failure }]))).close();
  const kept = String.raw`a ]]> b ]]> <c d="&amp;"> \x1b[31m \x00 \uffff \ud800 😀`;
  // The title, the message, expected, actual and the output.
  expect(found.join('').split(kept)).toHaveLength(5 + 1);
});

test('every report shows warnings and clean-up failures of a test that passed', () => {
  const passed = run([
    { ...failed('x', []), outcome: 'passed', warnings: ['not checked'], cleanupFailures: ['no DROP'] },
  ]);
  for (const report of [formatTestSummary(passed), renderJunit(passed), JSON.stringify(testTimeline(passed))])
    expect(report).toMatch(/not checked[^]*clean-up failed: (?:x: )?no DROP/);
});

test.each([
  ['the statement that the failure names', 0, 'SELECT 1'],
  ['the last statement before the failure', undefined, 'SELECT 2'],
])('the timeline opens at %s', (_, statement, text) => {
  const statements = [1, 2, 3].map((at) => ({
    session: 'A',
    statement: `SELECT ${at}`,
    startedMs: at * 10,
    durationMs: 1,
  }));
  const source = { file: 'a.txt', line: 7, text: 'A: SELECT 1 => 5' };
  const failure = {
    kind: 'assertion',
    message: 'm',
    steps: [],
    atMs: 25,
    expected: '5',
    actual: '1',
    source,
    statement,
  } as const;
  const [section] = testTimeline(run([{ ...failed('x', statements), failure }])).sections;
  expect(section!.events[section!.opensAt!]).toMatchObject({ text, kind: 'verdict' });
  expect(section!.failure).toMatchObject({
    place: 'a.txt:7',
    source: source.text,
    statement: `A: ${text}`,
    expected: '5',
    actual: '1',
  });
});

test('a failure outside any step has only its place as its source', () => {
  expect(sourceLines({ kind: 'error', message: 'm', steps: [], place: 'a.js:7' })).toEqual(['at a.js:7']);
});

test('the timeline names a cause only for a run that was stopped', () => {
  expect(testTimeline(run([])).facts.map(([name]) => name)).toEqual(['seed', 'started', 'duration', 'rerun']);
  expect(testTimeline({ ...run([]), failure: 'no server' }).facts[0]).toEqual(['stopped by', 'no server']);
});
