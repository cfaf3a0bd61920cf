import { openSessions } from '@tikv-client/sql-session';
import type { SqlError, SqlValue } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { describe, expect, it } from 'vitest';
import { anomalies } from '../anomalies/anomalies.js';
import { describeExpectations, describeOutcome, fits, parseExpectations } from '../syntax/expectation.js';
import { interleave } from './interleave.js';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { recordSchedule, runSchedule, ScheduleError } from './run-schedule.js';

function rows(...list: Readonly<Record<string, SqlValue>>[]): { columns: string[]; rows: typeof list } {
  return { columns: Object.keys(list[0] ?? { none: 1 }), rows: list };
}

/**
 * A server with one row. `lock` locks it until the session's `COMMIT`, and blocks while another session holds it.
 * `fail` returns error 1213. `get` returns how often the row was locked.
 */
function lockingServer(): ScriptedServer {
  let holder: number | undefined;
  let locked = 0;
  const queue: { readonly serverId: number; readonly grant: () => void }[] = [];
  const wait = (serverId: number): void => {
    server.waits = [...queue.map((one) => one.serverId), serverId].map((waiter) => ({
      waiter,
      blockers: [holder ?? 0],
      kind: 'row',
    }));
  };
  const server: ScriptedServer = new ScriptedServer((statement, serverId) => {
    if (statement === 'lock') {
      const take = (): { affectedRows: number } => {
        holder = serverId;
        locked++;
        return { affectedRows: 1 };
      };
      if (holder === undefined || holder === serverId) return take();
      wait(serverId);
      return new Promise((resolve) => queue.push({ serverId, grant: () => resolve(take()) }));
    }
    if (statement === 'COMMIT' && holder === serverId) {
      holder = undefined;
      const next = queue.shift();
      server.waits = [];
      next?.grant();
    }
    if (statement === 'fail') return failure(1213);
    return statement.startsWith('get') ? rows({ n: locked }) : undefined;
  });
  server.waits = [];
  return server;
}

const errorOf = (run: Promise<unknown>): Promise<unknown> =>
  run.then(
    () => 'played',
    (error: unknown) => error,
  );

describe('expectations', () => {
  const result = { columns: [], rows: [], affectedRows: 0, changedRows: 0, insertId: 0n, warnings: 0, info: '' };

  it.each([
    ['5', rows({ a: 5 }), true],
    ['5', rows({ a: 6 }), false],
    ['5', rows({ a: '5' }), true],
    ["'5'", rows({ a: 5 }), false],
    ['200', rows({ a: '200.00' }), true],
    ['200', rows({ a: '20.00' }), false],
    ['9007199254740993', rows({ a: 9007199254740993n }), true],
    ['9007199254740993', rows({ a: 9007199254740992 }), false],
    ["'it''s or not'", rows({ a: "it's or not" }), true],
    ["'A'", rows({ a: 'a' }), false],
    [String.raw`'it\'s or not'`, rows({ a: "it's or not" }), true],
    ['1e3', rows({ a: 1000 }), true],
    ['1e30', rows({ a: 1e30 }), true],
    ['1e30', rows({ a: 1e31 }), false],
    ["x'00FF'", rows({ a: new Uint8Array([0, 255]) }), true],
    ['NULL', rows({ a: null }), true],
    ['NULL', rows({ a: 'NULL' }), false],
    ["(1, 'a'), (2, NULL)", rows({ id: 1, v: 'a' }, { id: 2, v: null }), true],
    ["(1, 'a')", rows({ id: 1, v: 'a' }, { id: 2, v: null }), false],
    ['no rows', { columns: ['a'], rows: [] }, true],
    ['no rows', {}, false],
    ['2 changed', { affectedRows: 2 }, true],
    ['1 changed or 2 changed', { affectedRows: 2 }, true],
    ['error conflict', {}, false],
    ['done', {}, true],
  ])('%s against the result %o: %s', (text, answer, right) => {
    expect(fits({ ok: true, result: { ...result, ...answer } }, parseExpectations(text), new Map())).toBe(right);
  });

  it('match errors by number and by class', () => {
    const failed = { ok: false, error: failure(1213) } as const;
    const matches = (text: string): boolean => fits(failed, parseExpectations(text), new Map());
    expect(['error 1213', 'error conflict', 'error 1205 or error conflict'].map(matches)).toEqual([true, true, true]);
    expect(['error 1205', 'done', '0 changed'].map(matches)).toEqual([false, false, false]);
  });

  it('are formatted in the syntax that they are parsed from', () => {
    for (const text of ['waits for A, B (row)', "(1, 'a'), (2, NULL)", 'no rows', 'error 1062 or 1 changed', 'done'])
      expect(describeExpectations(parseExpectations(text))).toBe(text);
    const answer = { ...result, ...rows({ id: 1, v: "it's" }) };
    expect(describeOutcome({ ok: true, result: answer })).toBe("(1, 'it''s')");
  });
});

describe('the text of a schedule', () => {
  it('parses for every anomaly in the catalogue', () => {
    for (const text of Object.values(anomalies)) {
      const { title, lines } = parseSchedule(text);
      expect(title).not.toBe('');
      expect(lines.length).toBeGreaterThan(3);
    }
    expect(Object.keys(anomalies)).toHaveLength(22);
  });

  it.each([
    ['SELECT 1', /^line 1: a line must start with a session name/],
    ['A: SELECT 1\nA: => 1', /^line 2: A has no earlier statement that is expected to wait/],
    ['A: SELECT 1 => (1, 2', /^line 1: cannot parse \(1, 2/],
    ['A: SELECT 1 => perhaps', /^line 1: cannot parse perhaps/],
    ['A: [explode]', /^line 1: \[explode\] is not/],
    ['A: SELECT 1\n+---+\n| 1 |\n+---+', /^line 2: write a result after its statement/],
    ['A: SELECT 1\n| 1 |', /^line 2: write a result after its statement/],
    ['A: SELECT 1\ns-2: SELECT 2', /^line 2: s-2: a session name can contain only letters/],
    ['A: SELECT 1\nSession 2: SELECT 2', /^line 2: Session 2: a session name can contain only letters/],
    ['A: SELECT 1\n  when nosuchserver => 8', /^line 2: when nosuchserver: expected a server/],
    ['A: SELECT 1\n  when tidb and slow => 8', /^line 2: when slow: expected a server/],
    ['A: SELECT 1\n  when tidb and mysql => 8', /^line 2: when tidb and mysql: these conditions can never all hold/],
    ['A: SELECT 1 => error confict', /^line 1: error confict: .*conflict/],
    ['A: SELECT 1 => 1\nexactly one of A, Z: => 1', /^line 2: unknown session Z; the sessions are A/],
    ['A: SELECT 1\nB: SELECT 1 => waits for C', /^line 2: unknown session C; the sessions are A, B/],
    ['needs: magic', /^line 1: unknown capability magic/],
  ])('%j is rejected', (text, problem) => {
    expect(() => parseSchedule(text)).toThrow(problem);
  });

  it.each([
    ['A: SELECT 1; -- Shows 1 => 10', 'SELECT 1;', 0],
    ["A: SELECT 1 => 1 # it's => 10", 'SELECT 1', 1],
    ["A: SELECT ' -- no => 1' -- yes", "SELECT ' -- no => 1'", 0],
    ['A: SELECT /* => 10 */ 1', 'SELECT /* => 10 */ 1', 0],
    ['A: SELECT 1, -- one\n   2 -- two', 'SELECT 1, 2', 0],
  ])('%j is parsed without its comments', (text, sql, variants) => {
    const [line] = parseSchedule(text).lines;
    expect(line).toMatchObject({ sql });
    expect(line?.variants).toHaveLength(variants);
  });
});

describe('a schedule', () => {
  it('runs with its waits, captured values and rules', async () => {
    const server = lockingServer();
    const { text, values } = await runSchedule(
      server,
      `# Two take a lock
       setup: create
       A: lock => 1 changed
       B: lock => waits for A (row)
       A: get => $n
       A: COMMIT
       B: => 1 changed
       B: get $n => 2
          when mysql => 3
       B: [release]
       exactly one of A, B: => 1
       finally: get => 2`,
    );
    expect(values.get('n')).toBe(1);
    expect(server.log).toContain('3: get 1');
    expect(text).toContain('B: lock => waits for A (row)');
  });

  it.each([
    ['a wrong result', 'A: lock => 2 changed', '2 changed', '1 changed'],
    ['a wait that was not expected', 'A: lock\nB: lock => 1 changed', '1 changed', 'waits for A (row)'],
    ['no wait where one was expected', 'A: lock => waits', 'waits', '1 changed'],
    ['the wrong blocker', 'A: lock\nC: get\nB: lock => waits for C', 'waits for C', 'waits for A (row)'],
    ['an error', 'A: fail => done', 'done', 'error 1213'],
    [
      'a result that no line states',
      'A: lock\nB: lock => waits\nA: COMMIT',
      'a wait until the end',
      '1 changed; if that is right, add "B: => 1 changed"',
    ],
    ['a rule that does not hold', 'always: get => 0\nA: lock', '0', '1'],
    [
      'more than one match of "exactly one"',
      'A: fail => error 1213\nB: fail => error 1213\nexactly one of A, B: => error 1213',
      'exactly one: error 1213',
      'A, B',
    ],
  ])('reports %s', async (_, text, expected, actual) => {
    const error = await errorOf(runSchedule(lockingServer(), text));
    expect(error).toBeInstanceOf(ScheduleError);
    expect(error).toMatchObject({ expected: expected, actual });
  });

  it('passes after its results are recorded', async () => {
    const recorded = await recordSchedule(lockingServer(), 'A: lock\nB: lock\nA: COMMIT\nB: fail\nB: get');
    const answers = ['A: lock => 1 changed', 'B: lock => waits for A (row)', 'A: COMMIT', 'B: => 1 changed'];
    expect(recorded.split('\n')).toEqual([...answers, 'B: fail => error 1213', 'B: get => 2']);
    await runSchedule(lockingServer(), recorded);
  });
});

describe('a recording', () => {
  it.each([
    ['lines', 'CREATE TABLE `t` (\n  `a` int\r\n)'],
    ['backslashes', String.raw`C:\new\'`],
    ['quotes and arrows', "it's => 1 or -- not"],
    ['Unicode line separators and NUL', 'a\u2028b\0'],
    ['numbers with exponents', 1e30],
    ['small numbers', -1.5e-9],
  ])('writes %s so that they parse again', async (_, value) => {
    const server = (): ScriptedServer => new ScriptedServer(() => rows({ a: value, b: 'x' }));
    const recorded = await recordSchedule(server(), 'A: get -- what => ever');
    expect(recorded).toMatch(/^A: get => \(.*, 'x'\) -- what => ever$/s);
    expect(recorded.split('\n')).toHaveLength(1);
    const { answers } = await runSchedule(server(), recorded);
    expect(answers).toBe(1);
    await expect(runSchedule(new ScriptedServer(() => rows({ a: 'y', b: 'x' })), recorded)).rejects.toThrow('expected');
  });

  it('adds the result of a statement that is expected to wait, and counts it for "exactly one"', async () => {
    const text = 'A: lock => 1 changed\nB: lock => waits for A (row)\nA: COMMIT\nexactly one of B: => 1 changed';
    const recorded = await recordSchedule(lockingServer(), text);
    expect(recorded).toBe(text.replace('COMMIT', 'COMMIT\nB: => 1 changed'));
  });

  it('does not record a syntax error, but accepts one that the line expects', async () => {
    const server = (): ScriptedServer => new ScriptedServer((sql) => (sql.includes(';') ? failure(1064) : undefined));
    const text = 'A: BEGIN\nA: set x; begin;';
    const error = await errorOf(recordSchedule(server(), text));
    expect(error).toMatchObject({ line: 2, actual: 'error 1064' });
    expect((error as Error).message).toContain('one statement per line');
    expect(await recordSchedule(server(), `${text} => error 1064`)).toBe(`${text} => error 1064`);
  });
});

describe('interleaved moves', () => {
  it('continue past a blocked session, and skip the rest of an aborted transaction', async () => {
    const server = lockingServer();
    await using s = await openSessions(server, ['A', 'B']);
    const { made, aborted } = await interleave(s, [
      { session: 'A', sql: 'lock' },
      { session: 'B', sql: 'lock' },
      { session: 'B', sql: 'get' },
      { session: 'A', sql: 'COMMIT' },
      { session: 'A', sql: 'fail' },
      { session: 'A', sql: 'get' },
    ]);
    expect(made.map((one) => one?.waited)).toEqual([false, true, false, false, false, undefined]);
    expect((aborted.get('A') as SqlError).errno).toBe(1213);
    expect(server.log).toEqual(['1: lock', '2: lock', '1: COMMIT', '2: get', '1: fail', '1: ROLLBACK']);
  });
});
