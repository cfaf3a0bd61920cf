import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { defineTest, runTest } from '@tikv-client/sql-test';
import type { TestContext, TestResult } from '@tikv-client/sql-test';
import { expect, test } from 'vitest';
import { compareWithBaseline } from '../../src/cli/execute/compare-with-baseline.js';
import type { TestRunResult } from '../../src/run/tests/run-result.js';

/** Runs a one-query test against a server that returns `value`. */
function runReturning(value: string): Promise<TestResult> {
  const server = new ScriptedServer((sql) =>
    sql === 'SELECT v' ? { columns: ['v'], rows: [{ v: value }] } : undefined,
  );
  const run = async (t: TestContext): Promise<void> => {
    const { A } = await t.sessions('A');
    await A.start('SELECT v').outcome();
    t.expect.holds(true, 'the query ran');
  };
  return runTest(defineTest({ id: 'x-1', suite: 'x', title: 'x', run }), server);
}

test('a test with changed results is rerun four times, even if the first rerun returns a third value', async () => {
  const [before, now, ...later] = await Promise.all(['100', '90', '80', '100', '90', '100'].map(runReturning));
  const run: TestRunResult = {
    kind: 'tests',
    format: 1,
    ok: true,
    interrupted: false,
    server: 'old',
    seed: 1,
    replay: '',
    startedAt: 0,
    durationMs: 0,
    counts: { passed: 1, failed: 0, skipped: 0 },
    assertions: 1,
    tests: [before!],
  };
  const job = {
    id: 'x-1',
    exclusive: false,
    async *run() {
      yield later.shift()!;
    },
  };
  const { changes } = await compareWithBaseline(
    { run, covers: 'everything' },
    { server: 'new', tests: [now!] },
    { jobOf: new Map([['x-1', job]]), workers: 1, signal: new AbortController().signal },
  );
  expect(later).toEqual([]);
  expect(changes[0]?.answers).toMatchObject([{ before: "'100'", now: "'90'", share: { runs: 3, of: 5 } }]);
});
