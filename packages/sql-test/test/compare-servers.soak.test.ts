import { SimulatedClock } from '@tikv-client/runtime';
import { runSchedule } from '@tikv-client/sql-schedule';
import type { SqlResult, SqlValue } from '@tikv-client/sql-session';
import { describe, expect, test } from 'vitest';
import { compareServers } from '../src/index.js';
import { LockingServer, sqlError, valueOf } from './locking-server.js';
import type { Quirk } from './locking-server.js';

const read = 'SELECT v FROM t WHERE id = 1';
const write = 'UPDATE t SET v = 1 WHERE id = 1';
const responding = (statement: string, respond: () => ReturnType<Quirk>): LockingServer =>
  new LockingServer((sql) => (sql === statement ? respond() : undefined));

let unique = 0;
/** Parses rows such as `1 x, 2 ?` of the columns a and b. Each `?` is a new value. */
function rows(text: string): Pick<SqlResult, 'columns' | 'rows'> {
  const cells = text.split(', ').map((row) => row.split(' ').map((cell): SqlValue => (cell === '?' ? unique++ : cell)));
  return { columns: ['a', 'b'], rows: cells.map(([a = null, b = null]) => ({ a, b })) };
}

async function verdictOn(
  sql: string,
  ours: () => Partial<SqlResult>,
  theirs: () => Partial<SqlResult>,
): Promise<string> {
  return (await compareServers(responding(sql, ours), responding(sql, theirs), `A: ${read}\nA: ${sql}`)).verdict;
}

test.each([
  ['SELECT a, b FROM t', '1 ?', '1 ?, 2 ?', 'different'],
  ['SELECT a, b FROM t', '? ?', '? ?, ? ?', 'different'],
  ['SELECT a, b FROM t', '1 ?', '2 ?', 'different'],
  ['SELECT a, b FROM t', '1 ?, 2 x', '1 ?, 2 y', 'different'],
  ['SELECT a, b FROM t', '1 x, 2 y', '1 y, 2 x', 'different'],
  ['SELECT a, b FROM t', '1 ?, 2 x', '1 ?, 2 x', 'same'],
  ['SELECT a, b FROM t WHERE a < NOW()', '1 x', '1 y', 'different'],
  ['SELECT a, VERSION() AS b FROM t', '1 x', '2 y', 'different'],
  ['SELECT t.*, VERSION() b FROM t', '1 x', '1 y', 'same'],
  ['SELECT a, b FROM t ORDER BY a', '1 x, 1 y', '1 y, 1 x', 'same'],
  ['SELECT a, b FROM t ORDER BY a, 2 DESC', '1 x, 1 y', '1 y, 1 x', 'different'],
  ['SELECT t.a, b FROM t ORDER BY t.a LIMIT 2', '1 ?, 2 ?', '2 ?, 1 ?', 'different'],
  ['SELECT a, b FROM (SELECT * FROM t ORDER BY a) s', '1 x, 2 y', '2 y, 1 x', 'same'],
])('%s with (%s) and (%s): %s', async (sql, ours, theirs, verdict) => {
  expect(
    await verdictOn(
      sql,
      () => rows(ours),
      () => rows(theirs),
    ),
  ).toBe(verdict);
});

test.each([
  ['{"b":[1,2],"a":1}', '{"a": 1, "b": [1, 2]}', 'same'],
  ['["a b"]', '["ab"]', 'different'],
  ['[1]', '["1"]', 'different'],
  ['[9007199254740993]', '[9007199254740992]', 'different'],
])('the JSON values %s and %s: %s', async (ours, theirs, verdict) => {
  expect(
    await verdictOn(
      'SELECT doc',
      () => valueOf(ours),
      () => valueOf(theirs),
    ),
  ).toBe(verdict);
});

test('a second result set is compared, and the saved schedule says how to replay it', async () => {
  const server = (text: string) => responding('CALL two', () => ({ ...valueOf(1), moreResults: [rows(text)] }));
  expect((await compareServers(server('1 x'), server('1 y'), 'A: CALL two')).groups).toMatchObject([
    {
      example: [{ results: ["1; then ('1', 'x')", "1; then ('1', 'y')"] }],
      schedule: expect.stringContaining('--against') as string,
    },
  ]);
});

test('an order of rows that may come from ties is a warning', async () => {
  const sql = 'SELECT a, b FROM t ORDER BY c';
  const result = await compareServers(
    responding(sql, () => rows('1, 2')),
    responding(sql, () => rows('2, 1')),
    `A: ${sql}`,
  );
  expect(result).toMatchObject({ verdict: 'same', warnings: [expect.stringContaining('may be ties')] });
});

test('SQL warnings are reported, and hide no later difference', async () => {
  const other = responding(write, () => ({ affectedRows: 1, warnings: 1 }));
  expect(await compareServers(new LockingServer(), other, `A: ${write}\nA: ${read}`)).toMatchObject({
    warnings: [expect.stringMatching(/has 0 warnings on .*, and 1 on/)],
    groups: [{ step: `A: ${read}`, category: 'data' }],
  });
});

test.each([
  ['fails', read, () => sqlError(1146)],
  ['varies', read, () => valueOf(unique++)],
  ['reads the version', 'SELECT VERSION()', () => valueOf(1)],
])('a comparison whose only step %s is inconclusive', async (_, sql, respond) => {
  const server = responding(sql, respond);
  const { verdict, summary } = await compareServers(server, server, `A: BEGIN\nA: ${sql}\nA: COMMIT`);
  expect([verdict, summary]).toEqual(['inconclusive', expect.stringMatching(/^nothing was compared/)]);
});

test('preparation is reported, and is not interleaved', async () => {
  const text = `A: CREATE TABLE t (id INT)\nA: ${write}\nB: ${read}`;
  expect(await compareServers(new LockingServer(), new LockingServer(), text)).toMatchObject({
    summary: 'the same in all 2 orders',
    preparation: ['A: CREATE TABLE t (id INT)'],
  });
});

test('each side has its own settings, which select the lines that it skips, also in the saved schedule', async () => {
  const sent: string[] = [];
  const server = new LockingServer((sql) => void (sql.startsWith('SET') && sent.push(sql)));
  const second = { server, isolation: 'READ COMMITTED', settings: { mode: 'lazy' } } as const;
  const { groups } = await compareServers(server, second, `A: ${write}\n when mode=lazy => skipped\nA: ${read}`);
  expect(sent).toEqual(
    expect.arrayContaining(['SET SESSION mode = lazy', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED']),
  );
  expect(groups[0]?.example.map(({ results }) => results)).toEqual([
    ['1 changed', 'skipped'],
    ['1', '0'],
  ]);
  await runSchedule(server, groups[0]!.schedule!);
  await expect(runSchedule(server, groups[0]!.schedule!, second)).rejects.toMatchObject({ actual: '0' });
});

test('a schedule whose replay fails is not offered', async () => {
  let runs = 0;
  const first = responding(read, () => valueOf(++runs <= 10 ? 1 : 0));
  expect(await compareServers(first, new LockingServer(), `A: ${read}`)).toMatchObject({
    groups: [{ verdict: 'differs', schedule: undefined }],
  });
});

describe('a server that fails when the read follows the write', () => {
  const text = `A: ${read}\nA: COMMIT\nB: ${write}`;

  test.each([
    ['crash', () => sqlError(2013)],
    ['hang', () => new Promise<never>(() => {})],
  ])('is reported as a %s, with that order', async (verdict, respond) => {
    const clock = new SimulatedClock();
    let isDown = false;
    const failing = new LockingServer((sql, server) => {
      isDown ||= sql === read && server.rows.has(1);
      return isDown && !sql.startsWith('DROP') ? respond() : undefined;
    });
    const result = await clock.runUntil(compareServers(new LockingServer(), failing, text, { clock, timeoutMs: 100 }));
    expect(result).toMatchObject({ verdict, tried: 2, groups: [{ verdict, step: `A: ${read}` }] });
    expect(result?.groups[0]?.schedule).toMatch(new RegExp(`\nB: ${write}\n# .*second.*\nA: ${read} => done\n$`));
  });

  test('only differs if it closes no other connection', async () => {
    const failing = new LockingServer((sql, server) =>
      sql === read && server.rows.has(1) ? sqlError(2013) : undefined,
    );
    expect((await compareServers(new LockingServer(), failing, text)).verdict).toBe('different');
  });
});

test('the saved schedule expects the value that differs, in place of its placeholder', async () => {
  const server = (value: number) => responding(read, () => valueOf(value));
  const { groups } = await compareServers(server(1), server(2), `A: ${read} => $v`);
  expect(groups[0]?.schedule).toContain(`A: ${read} => 1\n`);
});
