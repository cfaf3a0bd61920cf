import { HistoryRecorder } from '@tikv-client/checkers';
import { SimulatedClock } from '@tikv-client/runtime';
import * as sqlSchedule from '@tikv-client/sql-schedule';
import * as sqlSession from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import * as sqlTest from '@tikv-client/sql-test';
import * as suites from '@tikv-client/sql-test/suites';
import * as importMock from '@tikv-client/tidb-import-mock';
import * as workflow from '@tikv-client/workflow';
import * as workloads from '@tikv-client/workloads';
import { describe, expect, test } from 'vitest';
import * as harness from '../src/index.js';

const exported: Readonly<Record<string, unknown>> = harness;

test.each(Object.entries({ sqlSchedule, sqlSession, sqlTest, suites, importMock, workflow, workloads }))(
  'the harness re-exports every export of %s as the same object',
  (_, entry) => {
    expect(Object.keys(entry)).not.toEqual([]);
    expect(Object.entries(entry).filter(([name, value]) => exported[name] !== value)).toEqual([]);
  },
);

test.each([
  ['BrokenPromise', 'InvariantViolation'],
  ['drawRawCall', 'randomRawCall'],
  ['drawRegisterCall', 'randomRegisterCall'],
  ['judgeRawHistory', 'checkRawHistory'],
  ['judgeTransactions', 'checkTransactions'],
  ['judgeWatches', 'checkWatches'],
] as const)('%s is an alias of %s, in the harness only', (old, current) => {
  expect(exported[old]).toBeTypeOf('function');
  expect(exported[old]).toBe(exported[current]);
  expect(workloads).not.toHaveProperty(old);
});

describe('a renamed option works under both names', () => {
  test.each(['shouldRetry', 'worthwhile'])('%s', async (option) => {
    await expect(harness.retry(() => Promise.reject(new Error('down')), { [option]: () => false })).rejects.toThrow(
      /^down$/,
    );
  });

  test.each(['loseResponse', 'loseAnswer'])('%s', async (option) => {
    await using sessions = await harness.openSessions(new ScriptedServer(), ['A']);
    await expect(sessions.A.query('COMMIT', { [option]: true })).rejects.toMatchObject({ errno: 2013 });
  });

  test.each(['beforeCheck', 'beforeJudging'])('%s', async (option) => {
    const options = { operations: 0, [option]: () => Promise.reject(new Error('called')) };
    await expect(harness.runSqlWorkload(new ScriptedServer(), harness.sqlBank(), options)).rejects.toThrow('called');
  });

  test.each(['reconnectTimeoutMs', 'patienceMs'])('%s', async (option) => {
    const clock = new SimulatedClock();
    const server = new ScriptedServer();
    const connect = server.connect.bind(server);
    server.connect = (options) => (options?.name === 'c0' ? Promise.reject(failure(2003)) : connect(options));
    const start = clock.monotonic();
    const run = harness.runSqlWorkload(server, harness.sqlBank(), { clients: 1, clock, [option]: 1_000 });
    await expect(clock.runUntil(run)).rejects.toMatchObject({ errno: 2003 });
    expect(clock.monotonic() - start).toBeGreaterThanOrEqual(1_000);
    expect(clock.monotonic() - start).toBeLessThan(2_000);
  });

  test.each(['isRejection', 'isRefusal'])('%s', async (option) => {
    const time = (): number => 0;
    const recorder = new HistoryRecorder({ time });
    const registers = new harness.RevisionedRegisters({ time, recorder, [option]: () => true });
    const put = registers.session('A')({ kind: 'put', key: 'k', value: 'v' }, () => Promise.reject(new Error('no')));
    await expect(put).rejects.toThrow('no');
    // The put was rejected, so a store that holds its value is wrong.
    const truth = [{ revision: 2, key: 'k', value: 'v' }];
    expect(registers.check(truth).map(({ result }) => result)).toContain('violated');
    expect(registers.judge(truth)).toEqual(registers.check(truth));
  });
});
