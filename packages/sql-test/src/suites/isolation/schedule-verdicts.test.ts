import { SimulatedClock } from '@tikv-client/runtime';
import { runSchedule } from '@tikv-client/sql-schedule';
import { openSessions, recordServer, replayServer } from '@tikv-client/sql-session';
import type { LockWait, SqlServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { describe, expect, test } from 'vitest';
import type { TestResult } from '../../suite/result.js';
import { runTest } from '../../suite/run-test.js';
import type { Test } from '../../suite/test.js';
import { interleavingTest } from './interleaving-test.js';
import { scheduleTests } from './schedule-tests.js';
import type { ScheduleTestOptions } from './schedule-tests.js';

const home = 'th_one_abcdefgh';
const value = (n: string | number) => ({ columns: ['n'], rows: [{ n }] });
const sent = (server: ScriptedServer): string[] =>
  server.log.map((line) => line.replace(/^\d+: | CHARACTER SET.*/g, '')).filter((line) => line !== 'close');

async function run(
  text: string | Test,
  server: SqlServer,
  options: Partial<ScheduleTestOptions> = {},
  clock = new SimulatedClock(),
): Promise<TestResult> {
  const [one] = typeof text === 'string' ? scheduleTests('one', text, { suite: 'schedules', ...options }) : [text];
  return (await clock.runUntil(runTest(one as Test, server, { runTag: 'abcdefgh' }, { clock }))) as TestResult;
}

describe('the sandbox', () => {
  const foreign = 'setup: USE shop\nsetup: DROP TABLE IF EXISTS jar\nA: DELETE FROM depot.jar\nB: DELETE FROM shop.jar';

  test('sends no foreign schema name, and drops its temporary schemas', async () => {
    const server = new ScriptedServer();
    expect(await run(foreign, server)).toMatchObject({ outcome: 'passed' });
    expect(sent(server).join('\n')).not.toMatch(/shop|depot/);
    expect(sent(server)).toEqual(
      expect.arrayContaining([
        `CREATE DATABASE ${home}_2`,
        `DELETE FROM ${home}_2.jar`,
        `DROP DATABASE IF EXISTS ${home}_2`,
      ]),
    );
  });

  test('also confines recordings and other interleavings', async () => {
    const server = new ScriptedServer();
    await run(foreign, server, { rewrite: () => {} });
    const orders = interleavingTest('one', `${foreign}\nfinally: DELETE FROM shop.jar => done`, {
      orders: 2,
      write: () => {},
    });
    expect(await run(orders, server)).toMatchObject({ outcome: 'passed', assertions: 2 });
    expect(sent(server).join('\n')).not.toMatch(/shop|depot/);
  });

  test.each([[[]], [['schemas']]] as const)(
    'replays a recording made with allow %j, with either setting',
    async (allow) => {
      const text = `${foreign}\nA: SET GLOBAL autocommit = 0\nA: XA START 'x'; XA END 'x'; XA PREPARE 'x'`;
      const recorded = recordServer(new ScriptedServer(() => value(1)));
      await run(text, recorded.server, { allow });
      for (const options of [{}, { allow: ['schemas'] }] as const) {
        const { outcome, cleanupFailures, warnings } = await run(text, replayServer(recorded.recording()), options);
        expect([outcome, cleanupFailures, warnings]).toEqual(['passed', undefined, undefined]);
      }
    },
  );

  test("replays temporary schemas next to a caller's schema, although their names contain the time", async () => {
    const text = "A: CREATE DATABASE depot\nA: SHOW CREATE DATABASE depot => 'depot'";
    const recorded = recordServer(new ScriptedServer((sql) => value(sql.split(' ').at(-1) ?? '')));
    const clock = new SimulatedClock();
    await clock.runUntil(runSchedule(recorded.server, text, { database: 'mine', clock }));
    await clock.runUntil(clock.sleep(1000));
    const replayed = runSchedule(replayServer(recorded.recording()), text, { database: 'mine', clock });
    expect(await clock.runUntil(replayed)).toMatchObject({ answers: 2, cleanupFailures: [] });
  });

  test('restores the collation that setting the character set resets', async () => {
    const server = new ScriptedServer((sql) => value(sql.includes('collation') ? 'utf8mb4_bin' : 'utf8mb4'));
    await run('A: SET GLOBAL character_set_server = latin1', server);
    expect(sent(server).findLast((sql) => sql.startsWith('SET'))).toBe("SET GLOBAL collation_server = 'utf8mb4_bin'");
  });

  test('rejects before it connects, unless the statement is allowed', async () => {
    const server = new ScriptedServer();
    const text = 'A: SELECT 1\nA: DROP USER ann';
    await expect(runSchedule(server, text)).rejects.toMatchObject({
      line: 2,
      message: expect.stringContaining('--allow accounts'),
    });
    expect(server.log).toEqual([]);
    await runSchedule(server, text, { allow: ['accounts'] });
    expect(sent(server)).toContain('DROP USER ann');
  });

  test.each([
    ['passes', 'A: SELECT 1'],
    ['fails', 'A: SELECT 1 => 2'],
    ['times out', 'A: hang'],
  ])('restores a global variable when the test %s', async (_, line) => {
    const server = new ScriptedServer((sql) => (sql === 'hang' ? new Promise(() => {}) : value(50)));
    server.waits = [];
    const { tags } = await run(`setup: SET GLOBAL innodb_lock_wait_timeout = 1\n${line}`, server);
    expect(sent(server).findLast((sql) => sql.startsWith('SET'))).toBe('SET GLOBAL innodb_lock_wait_timeout = 50');
    expect(tags).toEqual(['exclusive']);
  });

  test('kills only connections of the schedule', async () => {
    const text = 'A: SELECT id FROM information_schema.processlist => $id\nB: KILL $id';
    const other = new ScriptedServer(() => value(99));
    await expect(runSchedule(other, text)).rejects.toThrow('line 2: $id is not the id of a session');
    expect(sent(other)).not.toContain('KILL 99');
    const own = new ScriptedServer((_, serverId) => value(serverId));
    await runSchedule(own, text);
    expect(sent(own)).toContain('KILL 2');
  });

  test('reports a failed clean-up without rejecting', async () => {
    const server = new ScriptedServer((sql) => (sql.startsWith('DROP') ? failure(1010) : undefined));
    expect((await runSchedule(server, 'A: SELECT 1')).cleanupFailures).toEqual([expect.stringContaining('error 1010')]);
  });
});

describe('recorded results', () => {
  test.each([
    ['A: CHECK TABLE jar', "'$schema.jar'"],
    ['A: CHECK TABLE jar\nB: USE shop', "'shop.jar'"],
  ])('of %j contain no temporary name', async (text, result) => {
    let current = '';
    const server = new ScriptedServer((sql) => {
      current = /^USE (\w+)/.exec(sql)?.[1] ?? current;
      return sql.startsWith('CHECK') ? value(`${current}.jar`) : undefined;
    });
    let written = '';
    expect(await run(text, server, { rewrite: (next) => (written = next) })).toMatchObject({ outcome: 'passed' });
    expect(written).toContain(`jar => ${result}`);
  });

  test('warn of a missing table, unless the schedule expects it', async () => {
    const server = new ScriptedServer((sql) => (sql.startsWith('SELECT') ? failure(1146, 'no table') : undefined));
    const { warnings } = await run('A: SELECT * FROM a => error 1146\nA: SELECT * FROM b', server, {
      rewrite: () => {},
    });
    expect(warnings).toEqual([expect.stringMatching(/^line 2: error 1146 \(no table\) was recorded/)]);
  });
});

describe('a result', () => {
  const tenChecks = Array.from({ length: 10 }, () => 'A: SELECT 1 => 1').join('\n');

  test('counts each check', async () => {
    expect(await run(tenChecks, new ScriptedServer(() => value(1)))).toMatchObject({
      outcome: 'passed',
      assertions: 10,
    });
  });

  test('has the failed statement with its line in the file', async () => {
    const options = { file: 'one.md', lineOf: (line: number) => line + 100 };
    const result = await run(`${tenChecks}\nB: SELECT 2 => 2`, new ScriptedServer(() => value(1)), options);
    const source = { file: 'one.md', line: 111, text: 'B: SELECT 2' };
    expect(result).toMatchObject({ assertions: 10, failure: { source, expected: '2', actual: '1' } });
    expect(result.statements[result.failure?.statement ?? -1]).toMatchObject({ session: 'B', statement: 'SELECT 2' });
  });
});

describe('a wait', () => {
  /** `alter` blocks until `COMMIT`, and the views name no blocker. */
  function server(kind: LockWait['kind'] | undefined): ScriptedServer {
    let release = (): void => {};
    const scripted: ScriptedServer = new ScriptedServer((sql, waiter) => {
      if (sql === 'COMMIT') release();
      if (sql !== 'alter') return;
      scripted.waits = kind && [{ waiter, blockers: [], kind }];
      return new Promise<void>((resolve) => (release = resolve));
    });
    return scripted;
  }
  const schedule = (blocker: string, between = ''): string =>
    `D: SELECT 1\nA: BEGIN\nB: alter => waits for ${blocker}\n${between}A: COMMIT\nB: => done`;

  test('whose blocker no lock view names is attributed only to the session that ended the wait', async () => {
    const right = await run(schedule('A'), server('metadata'));
    expect([right.outcome, right.warnings]).toEqual(['passed', undefined]);
    expect((await run(schedule('D'), server('metadata'))).reason).toBe(
      'line 3: expected waits for D, got waits (metadata) until a line of A',
    );
  });

  test('has a warning if several sessions could have ended it, or if no view shows it', async () => {
    expect((await run(schedule('D', 'D: SELECT 2\n'), server('metadata'))).warnings).toEqual([
      expect.stringMatching(/^line 3: the blocker in "waits for D" cannot be checked/),
    ]);
    expect((await run(schedule('A'), server(undefined))).warnings).toEqual([
      expect.stringMatching(/^line 3: the wait cannot be distinguished from a slow statement/),
    ]);
  });

  test('that no view showed is replayed from its recording', async () => {
    const answers = (ask: string, after?: [string, number]) => [after === undefined ? { ask } : { ask, after }];
    const sessions = [
      { session: 'A', serverId: 1, answers: answers('COMMIT') },
      { session: 'B', serverId: 2, answers: answers('alter', ['A', 1]) },
    ];
    const clock = new SimulatedClock();
    const replay = replayServer({ product: 'mariadb', version: '10.11.0-MariaDB', sessions }, {}, { clock });
    await using s = await openSessions(replay, ['A', 'B'], { clock });
    expect(await clock.runUntil(s.B.start('alter').waitsFor())).toMatchObject({ kind: 'unknown' });
  });

  test.each([
    ['waits', [], 'failed'],
    ['done', [], 'passed'],
    ['done', undefined, 'passed'],
  ])(
    'is distinguished from a slow statement: expecting %s, with the lock waits %j, the outcome is %s',
    async (expected, views, outcome) => {
      const clock = new SimulatedClock();
      const slow = new ScriptedServer((sql) => (sql === 'slow' ? clock.sleep(6000) : undefined));
      slow.waits = views;
      const text = `A: slow => ${expected}${expected === 'waits' ? '\nA: => done' : ''}`;
      expect(await run(text, slow, {}, clock)).toMatchObject({ outcome });
    },
  );
});

test("a line that expects an error's text shows the server's message when it fails", async () => {
  const server = new ScriptedServer((sql) => (sql === 'SELECT 1' ? failure(1105, `no row in ${home}.t`) : undefined));
  expect(await run("A: SELECT 1 => error 1105 'no row in $schema.t'", server)).toMatchObject({ outcome: 'passed' });
  expect((await run("A: SELECT 1 => error 1105 'out of memory'", server)).reason).toBe(
    "line 1: expected error 1105 'out of memory', got error 1105 (no row in $schema.t)",
  );
});
