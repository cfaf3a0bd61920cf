import { SimulatedClock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { KillSwitch } from '@tikv-client/workloads/internal';
import { expect, test } from 'vitest';
import { defineTest, runTest } from '../src/index.js';
import type { TestContext, TestDefinition, TestResult } from '../src/index.js';

const sqlError = (errno: number): SqlError =>
  new SqlError({ errno, sqlState: 'HY000', serverMessage: 'no', statement: '' });

function testOf(run: (t: TestContext) => Promise<void>, more: Partial<TestDefinition> = {}) {
  return defineTest({ id: 'X1', suite: 'x', title: 'x', ...more, run });
}

/** Runs a test body in simulated time. */
async function run(
  work: (t: TestContext) => Promise<void>,
  { server = new ScriptedServer(), scale }: { server?: ScriptedServer; scale?: number } = {},
): Promise<TestResult> {
  const clock = new SimulatedClock();
  const result = await clock.runUntil(
    runTest(testOf(work), server, { scale, runTag: 'abcdefgh', timeoutMs: 1000 }, { clock }),
  );
  if (result === undefined) throw new Error('the test never ended');
  return result;
}

test('a test without assertions fails', async () => {
  const server = new ScriptedServer();
  const result = await run(async (t) => void (await t.sessions('A')), { server });
  expect(result).toMatchObject({ outcome: 'failed', assertions: 0, failure: { kind: 'assertion' } });
  expect(result.reason).toContain('no assertion');
});

test('a failed assertion stops the test, and reports the values and the step', async () => {
  const result = await run(async (t) => {
    t.expect.equal(1, 1, 'one');
    await t.step('outer', () => t.step('inner', async () => t.expect.equal([1, 'a'], [2, null], 'the rows')));
  });
  expect(result).toMatchObject({
    outcome: 'failed',
    reason: 'the rows: expected [2,null], got [1,"a"]',
    assertions: 1,
    failure: { kind: 'assertion', steps: ['outer', 'inner'], expected: '[2,null]', actual: '[1,"a"]' },
    steps: [
      { title: 'outer', depth: 0, outcome: 'failed' },
      { title: 'inner', depth: 1, outcome: 'failed' },
    ],
  });
});

test('expect.refused passes for an expected error number or class, and fails if the statement succeeds', async () => {
  const server = new ScriptedServer((statement) => (statement === 'bad' ? sqlError(1062) : undefined));
  const result = await run(
    async (t) => {
      const { A } = await t.sessions('A');
      await t.expect.refused(A.query('bad'), [1048, 1062], 'one of two');
      await t.expect.refused(A.query('bad'), 'constraint', 'a class');
      await t.expect.refused(A.query('good'), 1062, 'a good statement');
    },
    { server },
  );
  expect(result).toMatchObject({ assertions: 2, reason: 'a good statement: expected error 1062, got no error' });
});

test('a test that throws still closes its sessions, runs its teardown in reverse order and drops its schema', async () => {
  const server = new ScriptedServer();
  const result = await run(
    async (t) => {
      await t.sessions('A');
      t.afterwards('first');
      t.afterwards('second');
      throw new Error('out of luck');
    },
    { server },
  );
  expect(result).toMatchObject({ outcome: 'failed', reason: 'out of luck', failure: { kind: 'error' } });
  expect(server.log).toEqual([
    '1: CREATE DATABASE th_x1_abcdefgh CHARACTER SET utf8mb4 COLLATE utf8mb4_bin',
    '2: close',
    '1: second',
    '1: first',
    '1: DROP DATABASE IF EXISTS th_x1_abcdefgh',
    '1: close',
  ]);
});

test('an interrupted test is skipped, and leaves nothing on the server', async () => {
  const server = new ScriptedServer();
  const interruption = new AbortController();
  const work = testOf(async (t) => {
    await t.sessions('A');
    interruption.abort(new Error('interrupted'));
    await new Promise(() => {});
  });
  const result = await runTest(work, server, { runTag: 'abcdefgh', signal: interruption.signal });
  expect(result).toMatchObject({ outcome: 'skipped', reason: 'interrupted' });
  expect(server.log.slice(-2)).toEqual(['1: DROP DATABASE IF EXISTS th_x1_abcdefgh', '1: close']);
});

test('a test that hangs times out, and its signal aborts with the reason', async () => {
  let abortReason: unknown;
  const result = await run(async (t) => {
    t.signal.addEventListener('abort', () => (abortReason = t.signal.reason));
    await new Promise(() => {});
  });
  expect(result).toMatchObject({ failure: { kind: 'timeout', message: 'the test took longer than 1000 ms' } });
  expect(String(abortReason)).toContain('took longer');
});

test('a test that times out reports its lock waits as they were before the teardown', async () => {
  const answers: (() => void)[] = [];
  class LockedServer extends ScriptedServer {
    override async kill(serverId: number, what: string): Promise<void> {
      await super.kill(serverId, what);
      for (const answer of answers) answer();
    }
  }
  const server = new LockedServer((statement) =>
    statement === 'wait' ? new Promise((resolve) => answers.push(resolve)) : undefined,
  );
  server.waits = [{ waiter: 3, blockers: [2], kind: 'row' }];
  const { failure, statements } = await run(
    async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('lock');
      await B.query('wait');
    },
    { server },
  );
  expect(failure?.message).toBe('the test took longer than 1000 ms: B: wait => waits for A (row)');
  const waiting = statements.find(({ session }) => session === 'B');
  expect([waiting?.answer, waiting?.durationMs]).toEqual(['waits for A (row)', undefined]);
});

test('a failed clean-up is reported beside the verdict, and the remaining steps still run', async () => {
  const server = new ScriptedServer((statement) => (statement.startsWith('DROP') ? sqlError(1010) : undefined));
  const result = await run(
    async (t) => {
      t.afterwards('DROP USER ann');
      t.expect.equal(1, 1, 'one');
    },
    { server },
  );
  expect([result.outcome, result.failure]).toEqual(['passed', undefined]);
  expect(result.cleanupFailures).toEqual([
    expect.stringMatching(/^DROP USER ann: error 1010/),
    expect.stringMatching(/^DROP DATABASE IF EXISTS th_\w+: error 1010/),
  ]);
});

test('a user that may not create the schema is shown the grant, and nothing is dropped', async () => {
  const server = new ScriptedServer((statement) => (statement.includes('DATABASE') ? sqlError(1044) : undefined));
  const result = await run(async (t) => t.expect.equal(1, 1, 'one'), { server });
  expect([result.outcome, result.cleanupFailures]).toEqual(['failed', undefined]);
  expect(result.warnings).toEqual([expect.stringContaining('GRANT ALL ON `th\\_%`.*')]);
});

test('a test is skipped with a reason if the server lacks a capability, or if it skips itself', async () => {
  class PlainServer extends ScriptedServer {
    override has(): boolean {
      return false;
    }
  }
  const missing = await runTest(
    testOf(async () => {}, { needs: ['import-into'] }),
    new PlainServer(),
  );
  expect(missing).toMatchObject({ outcome: 'skipped', reason: 'mariadb 10.11.0-MariaDB does not support import-into' });
  const given = await run(async (t) => t.skip('not on a Sunday'));
  expect(given).toMatchObject({ outcome: 'skipped', reason: 'not on a Sunday' });
  const remote = await run(async (t) => void (await t.file('a.csv', [])));
  expect(remote).toMatchObject({ outcome: 'skipped' });
  expect(remote.reason).toContain('dataFolder');
});

test('a scaled-down test reports its reduced size, and never gets fewer rows than its minimum', async () => {
  const sizes: number[] = [];
  const work = async (t: TestContext): Promise<void> => {
    sizes.push(t.rows(10), t.rows(1000), t.rows(500, 100));
    t.expect.equal(1, 1, 'one');
  };
  expect(await run(work, { scale: 0.1 })).toMatchObject({ belowNominalSize: { nominalRows: 1000, rows: 100 } });
  expect((await run(work)).belowNominalSize).toBeUndefined();
  expect(sizes).toEqual([1, 100, 100, 10, 1000, 500]);
});

test('statements are recorded with their sessions, results and errors', async () => {
  const server = new ScriptedServer((statement) => (statement === 'bad' ? sqlError(1064) : { affectedRows: 2 }));
  const { statements } = await run(
    async (t) => {
      const { A } = await t.sessions('A');
      await A.query('good');
      await t.expect.refused(A.query('bad'), 1064, 'bad');
    },
    { server },
  );
  expect(statements.filter(({ session }) => session === 'A')).toMatchObject([
    { statement: 'good', affectedRows: 2 },
    { statement: 'bad', errno: 1064 },
  ]);
});

test('a leftover fault is healed before the schema is dropped, on a new connection if the old one broke', async () => {
  const faults = new KillSwitch();
  const server = new ScriptedServer((statement, serverId) =>
    faults.isDown || (statement.startsWith('DROP') && serverId === 1) ? sqlError(2013) : undefined,
  );
  const test_ = testOf(
    async (t) => {
      await t.fault('kill-server');
      t.expect.equal(faults.isDown, true, 'the fault happened');
      await expect(t.fault('lost-answers')).rejects.toThrow('does not declare lost-answers in its faults');
    },
    { faults: ['kill-server'] },
  );
  const result = await runTest(test_, server, { faults });
  expect(result).toMatchObject({ outcome: 'passed', steps: [{ title: 'the server is killed' }] });
  expect(server.log.at(-2)).toMatch(/^2: DROP DATABASE/);
  expect(await runTest(test_, server)).toMatchObject({
    outcome: 'skipped',
    reason: expect.stringContaining('--start'),
  });
  expect(() => testOf(async () => {}, { faults: ['flood'] })).toThrow(
    'unknown fault "flood"; known faults: reset-conn',
  );
});
