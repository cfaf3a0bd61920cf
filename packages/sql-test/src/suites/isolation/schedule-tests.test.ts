import { SimulatedClock } from '@tikv-client/runtime';
import { parseSchedule } from '@tikv-client/sql-schedule';
import { SqlError } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { describe, expect, it } from 'vitest';
import { runTest } from '../../suite/run-test.js';
import type { Test } from '../../suite/test.js';
import { scheduleTests } from './schedule-tests.js';

const text = `# One number
  A: get => 1
    when innodb_lock_wait_timeout=1 => 1234
    when read committed => 1
    when mariadb and serializable => 1
    when tidb and repeatable read => 5
    when sort_buffer_size = 5 and read committed => 1
    when no_such_variable=1 => 1
    when tidb_txn_mode=optimistic => 1`;

describe('the tests of a schedule', () => {
  it('run under every condition that its lines name', async () => {
    const results: Record<string, readonly [string, string]> = {};
    for (const test of scheduleTests('one', text, { suite: 'schedules' })) {
      const server = new ScriptedServer((sql) => {
        if (sql.includes('no_such_variable'))
          return new SqlError({ errno: 1193, sqlState: 'HY000', serverMessage: 'unknown', statement: sql });
        return sql === 'get' ? { columns: ['n'], rows: [{ n: 1 }] } : undefined;
      });
      const { outcome } = await runTest(test, server);
      const settings = server.log.filter((line) => /: SET /.test(line)).map((line) => line.replace(/^\d+: /, ''));
      results[test.id] = [outcome, settings.join('; ')];
    }
    const level = 'SET SESSION TRANSACTION ISOLATION LEVEL';
    expect(results).toEqual({
      one: ['passed', ''],
      'one.innodb_lock_wait_timeout-1': ['failed', 'SET SESSION innodb_lock_wait_timeout = 1'],
      'one.RC': ['passed', `${level} READ COMMITTED`],
      'one.SER': ['passed', `${level} SERIALIZABLE`],
      'one.RC.sort_buffer_size-5': ['passed', `${level} READ COMMITTED; SET SESSION sort_buffer_size = 5`],
      'one.no_such_variable-1': ['skipped', 'SET SESSION no_such_variable = 1'],
      'one.tidb_txn_mode-optimistic': ['passed', 'SET SESSION tidb_txn_mode = optimistic'],
    });
  });

  it('save the results so far when a session blocks earlier than in the report', async () => {
    const server = new ScriptedServer((sql, serverId) => {
      if (sql !== 'lock' || server.log.filter((line) => line.endsWith(': lock')).length === 1) return;
      server.waits = [{ waiter: serverId, blockers: [holder()], kind: 'row' }];
      return new Promise(() => {});
    });
    const holder = (): number => Number(server.log.find((line) => line.endsWith(': lock'))?.split(':')[0]);
    server.waits = [];
    const written: string[] = [];
    const [test] = scheduleTests('early', 'A: lock\nB: lock -- hangs\nB: get\nA: COMMIT', {
      suite: 'schedules',
      rewrite: (rewritten) => void written.push(rewritten),
    });
    const { reason } = await runTest(test as Test, server);
    expect(written).toEqual(['A: lock => 0 changed\nB: lock => waits for A (row) -- hangs\nB: get\nA: COMMIT']);
    expect(reason).toBe(
      'line 2: expected a result before "B: get", got still waits for A (row); move "B: get" below a line in which A ends the transaction',
    );
  });

  it('are rerun many times if a session waits, because a race can have the same result for many runs', async () => {
    const end = { runs: 0, waits: true };
    const server = new ScriptedServer((sql, serverId) => {
      if (sql === 'hold') end.runs += 1;
      if (sql === 'COMMIT') {
        server.waits = [];
        free();
      }
      if (sql !== 'lock' || !end.waits) return;
      server.waits = [{ waiter: serverId, blockers: [], kind: 'row' }];
      return new Promise((resolve) => {
        free = () => resolve({ affectedRows: end.runs === 9 ? 0 : 1 });
      });
    });
    let free = (): void => {};
    const run = async (): Promise<string | undefined> => {
      end.runs = 0;
      const [test] = scheduleTests('race', 'A: hold\nB: lock\nA: COMMIT', { suite: 'schedules', rewrite: () => {} });
      return (await runTest(test as Test, server)).reason;
    };
    expect(await run()).toContain(
      'line 4, on rerun 8 (if the sessions race, write: => 1 changed or 0 changed): expected 1 changed, got 0 changed',
    );
    end.waits = false;
    expect([await run(), end.runs]).toEqual([undefined, 2]);
  });

  it('are recorded and rerun in schemas with the same options', async () => {
    const server = new ScriptedServer();
    const [test] = scheduleTests('alike', 'A: get', { suite: 'schedules', rewrite: () => {} });
    expect(await runTest(test as Test, server)).toMatchObject({ outcome: 'passed' });
    const made = server.log.flatMap((line) => /CREATE DATABASE \w+(.*)/.exec(line)?.[1] ?? []);
    expect(made).toEqual([made[0], made[0]]);
  });
});

it('uses a schedule that the caller has parsed, instead of parsing the text again', () => {
  const parsed = parseSchedule('# Parsed once\nA: get => 1');
  expect(scheduleTests('one', 'not a schedule', { suite: 'schedules', parsed })).toMatchObject([
    { title: 'Parsed once' },
  ]);
});

it.each([
  [700, undefined],
  [1100, expect.stringContaining('the test took longer than 1000 ms')],
])('a recording of 700 ms and its rerun of %i ms have separate timeouts', async (rerunMs, reason) => {
  const clock = new SimulatedClock();
  const durations = [700, rerunMs];
  const server = new ScriptedServer((sql) =>
    sql === 'slow' ? clock.sleep(durations.shift() ?? 0).then(() => ({})) : undefined,
  );
  server.waits = [];
  const [test] = scheduleTests('slow', 'A: slow', { suite: 'schedules', rewrite: () => {} });
  const result = await clock.runUntil(runTest(test as Test, server, { timeoutMs: 1000 }, { clock }));
  expect(result?.reason).toEqual(reason);
});
