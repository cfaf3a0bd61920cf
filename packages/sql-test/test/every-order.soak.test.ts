import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { SimulatedClock, systemClock } from '@tikv-client/runtime';
import { parseSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { SqlResult, SqlServer } from '@tikv-client/sql-session';
import { describe, expect, test } from 'vitest';
import type { TestResult } from '../src/suite/result.js';
import { interleavingTest } from '../src/suites/isolation/interleaving-test.js';
import { runOrdersTest } from '../src/suites/isolation/orders-test.js';
import type { RunOrdersTestOptions } from '../src/suites/isolation/orders-test.js';
import { twoServerTest } from '../src/suites/isolation/two-server-test.js';
import { LockingServer, sqlError, valueOf } from './locking-server.js';
import type { Quirk } from './locking-server.js';

type Options = RunOrdersTestOptions & { readonly maxOrders?: number };

function compare(text: string, first: SqlServer, against: SqlServer, options: Options = {}): Promise<TestResult> {
  const { maxOrders = 2000 } = options;
  const defined = twoServerTest('both', parseSchedule(text), { maxOrders, save: (_, number) => `file-${number}` });
  return runOrdersTest(defined, first, { ...options, against });
}

function check(text: string, server: SqlServer, options: Options = {}): Promise<TestResult> {
  const how = { orders: options.maxOrders ?? 2000, exhaustive: true, write: () => undefined };
  return runOrdersTest(interleavingTest('one', text, how), server, options);
}

const set = (id: number, v: number): string => `UPDATE t SET v = ${v} WHERE id = ${id}`;
const get = (id: number): string => `SELECT v FROM t WHERE id = ${id}`;
const session = (name: string, ...statements: string[]): string =>
  statements.map((sql) => `${name}: ${sql}\n`).join('');
const transaction = (name: string, ...statements: string[]): string => session(name, 'BEGIN', ...statements, 'COMMIT');
const writers = transaction('A', set(1, 1)) + transaction('B', set(1, 2));
const responding =
  (statement: string, respond: Quirk): Quirk =>
  (sent, ...rest) =>
    sent === statement ? respond(sent, ...rest) : undefined;

/** Resolves when the lock views have been read this often. */
function polled(server: LockingServer, times: number): Promise<undefined> {
  return new Promise((resolve) => {
    let left = times;
    server.onPoll = (waits) => {
      if (--left === 0) resolve(undefined);
      return waits;
    };
  });
}

describe('two servers', () => {
  test('that behave alike are the same in every order', async () => {
    const text = transaction('A', set(1, 1), get(2)) + transaction('B', set(2, 2), get(1));
    const { outcome, orders } = await compare(text, new LockingServer(), new LockingServer());
    expect([outcome, orders]).toMatchObject([
      'passed',
      { summary: 'the same in all 70 orders', tried: 70, upperBound: '70', isExhaustive: true, groups: [] },
    ]);
  });

  test('a blocked session is not offered its next step', async () => {
    const { orders } = await compare(writers, new LockingServer(), new LockingServer());
    expect(orders?.summary).toBe('the same in all 14 orders (the other 6 cannot occur)');
  });

  test('above the limit, a sample is tried and its share is reported', async () => {
    const { orders } = await compare(writers, new LockingServer(), new LockingServer(), { maxOrders: 5 });
    expect(orders).toMatchObject({ summary: 'the same in 5 sampled orders (25% of at most 20)', isExhaustive: false });
  });

  test('a difference in waits is grouped, shrunk and written as a schedule that only the first server passes', async () => {
    const noWait = responding(set(1, 2), () => ({ affectedRows: 1 }));
    const text = `setup: CREATE TABLE other (id INT)\n${transaction('A', get(2), set(1, 1))}${session('B', set(1, 2), set(1, 3))}`;
    const { outcome, reason, orders } = await compare(text, new LockingServer(), new LockingServer(noWait));
    expect([outcome, reason]).toEqual(['failed', expect.stringContaining('expected waits for A (row) as on mariadb')]);
    const [group] = orders?.groups ?? [];
    expect(orders?.groups).toMatchObject([{ verdict: 'differs', step: `B: ${set(1, 2)}`, orders: 1, file: 'file-1' }]);
    expect(group?.example).toEqual([
      { step: 'A: BEGIN', results: ['0 changed', '0 changed'] },
      { step: `A: ${set(1, 1)}`, results: ['1 changed', '1 changed'] },
      { step: `B: ${set(1, 2)}`, results: ['waits for A (row)', '1 changed'] },
    ]);
    expect(group?.schedule).toBe(`collation: utf8mb4_bin
A: BEGIN
A: ${set(1, 1)} => 1 changed
# On mariadb 10.11.0 (second), B gets: 1 changed
B: ${set(1, 2)} => waits for A (row)
`);
    await runSchedule(new LockingServer(), group!.schedule!);
    await expect(runSchedule(new LockingServer(noWait), group!.schedule!)).rejects.toThrow(ScheduleError);
  });

  test.each([
    ['rows', get(1), valueOf(7), '7'],
    ['affected rows', set(1, 1), { affectedRows: 2 }, '2 changed'],
    ['errors', set(1, 1), sqlError(1064), 'error 1064'],
  ])('%s are compared', async (_, sql, response, shown) => {
    const other = new LockingServer(responding(sql, () => response));
    const { orders } = await compare(session('A', sql) + session('B', get(2)), new LockingServer(), other);
    expect(orders).toMatchObject({
      summary: 'different in 2 of 2 orders',
      groups: [{ orders: 2, example: [{ step: `A: ${sql}`, results: [expect.any(String), shown] }] }],
    });
  });

  test('the final contents are compared, and a long table is shown without the rows that both have', async () => {
    const filling = (last: number): Quirk =>
      responding('CALL fill', (_, { rows }) => {
        for (let id = 1; id <= 100; id++) rows.set(id, id === 100 ? last : 0);
        return {};
      });
    const { orders } = await compare('A: CALL fill', new LockingServer(filling(1)), new LockingServer(filling(2)));
    const [{ example, schedule = '' } = { example: [] }] = orders?.groups ?? [];
    expect(example.at(-1)).toEqual({
      step: 'finally: SELECT * FROM `t`',
      results: ['(100, 1), and 99 rows that both have', '(100, 2), and 99 rows that both have'],
    });
    await runSchedule(new LockingServer(filling(1)), schedule);
    await expect(runSchedule(new LockingServer(filling(2)), schedule)).rejects.toThrow(ScheduleError);
  });

  test('each first differing step has a group, and the shortest example comes first', async () => {
    const other = new LockingServer((sql, { rows }) => {
      if (sql === get(1) && rows.has(1)) return valueOf(9);
      return sql === get(2) && !rows.has(1) ? valueOf(9) : undefined;
    });
    const { orders } = await compare(
      session('A', set(1, 1)) + session('B', get(1), get(2)),
      new LockingServer(),
      other,
    );
    expect(orders).toMatchObject({
      summary: 'different in 2 of 3 orders',
      groups: [
        { step: `B: ${get(2)}`, file: 'file-2' },
        { step: `B: ${get(1)}`, file: 'file-1' },
      ],
    });
  });

  test('times, connection IDs and the order of unsorted rows are not compared', async () => {
    const server = (n: number): SqlServer =>
      new LockingServer((sql) => {
        if (sql === 'SELECT CONNECTION_ID()') return valueOf(n);
        if (sql === 'SELECT created') return valueOf(new Date(systemClock.now() + n * 1000).toISOString().slice(0, 19));
        return sql === 'SELECT both' ? { columns: ['v'], rows: [{ v: n }, { v: 3 - n }] } : undefined;
      });
    const text = session('A', 'SELECT CONNECTION_ID()', 'SELECT created', 'SELECT both');
    expect((await compare(text, server(1), server(2))).orders?.summary).toBe('the same in 1 order');
  });

  test('a result that differs in only most runs is marked as varying, and the test passes', async () => {
    let runs = 0;
    const other = new LockingServer(responding(get(1), () => (++runs % 8 === 0 ? undefined : sqlError(1213))));
    const { outcome, orders } = await compare(session('A', get(2), get(1)), new LockingServer(), other);
    expect([outcome, orders]).toMatchObject([
      'passed',
      {
        summary: 'no confirmed difference in 1 order; results vary between runs in 1',
        groups: [{ verdict: 'varies', example: [{}, { results: ['0', 'error 1213 or 0'] }] }],
      },
    ]);
  });

  test('a random value hides no later difference', async () => {
    let next = 0;
    const server = (v: number): SqlServer =>
      new LockingServer((sql) => (sql === get(1) ? valueOf(next++) : sql === get(2) ? valueOf(v) : undefined));
    const { orders } = await compare(session('A', get(1), get(2)), server(1), server(2));
    expect(orders?.groups).toMatchObject([{ verdict: 'differs', example: [{ step: `A: ${get(2)}` }] }]);
  });

  test('an order can end in a wait, and the blocked statement takes no effect', async () => {
    const [first, second] = [new LockingServer(), new LockingServer()];
    const text = session('A', 'BEGIN', set(1, 1)) + session('B', set(1, 2));
    const committed: unknown[] = [];
    const watching = new LockingServer(
      (sql, { rows }) => void (sql.startsWith('SELECT *') && committed.push(rows.get(1))),
    );
    expect((await compare(text, first, second)).orders?.summary).toBe('the same in all 3 orders; 1 ended in a wait');
    await compare(text, first, watching);
    expect(committed).toEqual([undefined, 2, 2]);
  });

  test('a typo on which both servers agree is a warning', async () => {
    const server = (): SqlServer => new LockingServer(responding(get(1), () => sqlError(1146)));
    const { warnings } = await compare(session('A', get(1)), server(), server());
    expect(warnings).toEqual([`"A: ${get(1)}" fails with error 1146 on both servers`]);
  });
});

describe('setup lines', () => {
  const server = (offset: number): LockingServer =>
    new LockingServer((sql) => {
      if (sql === 'DROP TABLE old') return sqlError(1051);
      return sql === 'SELECT seven' ? valueOf(7) : sql === get(7) ? valueOf(offset) : undefined;
    });

  test('capture values, also in the saved schedule', async () => {
    const text = 'setup: SELECT seven => $id\nA: SELECT v FROM t WHERE id = $id';
    const schedule = (await compare(text, server(1), server(2))).orders?.groups?.[0]?.schedule;
    expect(schedule).toContain('setup: SELECT seven => $id\n');
    await runSchedule(server(1), schedule!);
  });

  test('may fail with an error that they expect', async () => {
    const text = `setup: DROP TABLE old => error 1051\nA: ${get(7)}`;
    expect((await compare(text, server(1), server(1))).orders?.summary).toBe('the same in 1 order');
  });

  test('that fail otherwise leave no claim that the servers are the same', async () => {
    const { outcome, orders } = await compare(`setup: DROP TABLE old\nA: ${get(7)}`, server(1), server(1));
    expect([outcome, orders?.summary]).toEqual(['failed', 'no order was completed']);
  });
});

describe('the example shows a difference', () => {
  const resultsOf = async (sql: string, ours: Partial<SqlResult>, theirs: Partial<SqlResult>): Promise<unknown> => {
    const server = (result: Partial<SqlResult>): SqlServer => new LockingServer(responding(sql, () => result));
    return (await compare(session('A', sql), server(ours), server(theirs))).orders?.groups?.[0]?.example[0]?.results;
  };
  const rows = (...last: number[]): Partial<SqlResult> => ({
    columns: ['v'],
    rows: [...Array.from({ length: 100 }, (_, v) => v), ...last].map((v) => ({ v })),
  });

  test('in the order of a long result', async () => {
    expect(await resultsOf('SELECT v FROM t ORDER BY v', rows(200, 300), rows(300, 200))).toEqual([
      'from row 101 of 102: (200), (300)',
      'from row 101 of 102: (300), (200)',
    ]);
  });

  test('in how often a row of a long result repeats', async () => {
    expect(await resultsOf(get(1), rows(5), rows())).toEqual([
      '5, and 100 rows that both have',
      '100 rows that both have',
    ]);
  });
});

describe('a comparison reports what it could not compare:', () => {
  test('a column that reads the clock', async () => {
    const text = session('A', 'SELECT NOW()', 'SELECT v, NOW() FROM t');
    const server = new LockingServer(responding('SELECT v, NOW() FROM t', () => ({ columns: ['v', 'NOW()'] })));
    expect((await compare(text, server, server)).warnings).toEqual([
      expect.stringMatching(/^column 2 of "A: SELECT v, NOW\(\) FROM t" is not compared/),
    ]);
  });

  test('the orders that a wait without a lock view may have hidden', async () => {
    const blind = (): SqlServer => Object.assign(new LockingServer(), { onPoll: () => undefined });
    const text = session('A', 'BEGIN', set(1, 1)) + session('B', set(1, 2), get(1));
    const { orders, warnings } = await compare(text, blind(), blind());
    expect(orders).toMatchObject({
      summary: expect.stringMatching(/^the same in 6 orders; .*no lock view confirmed a wait in \d/) as string,
      isExhaustive: false,
    });
    expect(warnings).toContainEqual(expect.stringContaining(`"B: ${set(1, 2)}" counts as blocked`));
  });

  test('the tables after a blocked statement that could not be cancelled', async () => {
    const unkillable = Object.assign(new LockingServer(), { kill: () => Promise.reject(sqlError(1095)) });
    const text = session('A', 'BEGIN', set(1, 1)) + session('B', set(1, 2));
    expect((await compare(text, unkillable, new LockingServer(), { maxOrders: 1 })).warnings).toEqual([
      expect.stringMatching(/\(first\), a blocked statement could not be cancelled/),
    ]);
  });
});

describe('the speed of a server is not a difference:', () => {
  test('a lost connection that the client notices before or after it sends', async () => {
    const server = (errno: number): SqlServer => new LockingServer(responding(get(1), () => sqlError(errno)));
    expect((await compare(session('A', get(1)), server(2006), server(2013))).orders?.groups).toEqual([]);
  });

  test('a slow statement', async () => {
    const slow = new LockingServer(responding(set(1, 2), (_, server) => polled(server, 3)));
    expect((await compare(writers, new LockingServer(), slow)).orders?.groups).toEqual([]);
  });

  test('a short wait for a background thread', async () => {
    const delayed = new LockingServer(
      responding(
        get(1),
        (_, server, waiter) =>
          new Promise((resolve) => {
            server.onPoll = () => {
              systemClock.nextTurn(() => resolve(undefined));
              return [{ waiter, blockers: [], kind: 'metadata' }];
            };
          }),
      ),
    );
    expect((await compare(session('A', get(1)), new LockingServer(), delayed)).orders?.groups).toEqual([]);
  });

  test('a slow statement that releases another one', async () => {
    // B waits for A. C waits for B, whose statement holds row 2 until it finishes.
    const chain = (isSlow: boolean): SqlServer =>
      new LockingServer(
        responding('CALL both', async (_, server, id) => {
          for (const sql of ['BEGIN', set(2, 2), set(1, 2)]) await server.execute(sql, id);
          if (isSlow) await polled(server, 4);
          await server.execute('COMMIT', id);
          return {};
        }),
      );
    const text = `${session('A', 'BEGIN', set(1, 1))}B: CALL both\nC: ${set(2, 3)}\nA: COMMIT`;
    expect((await compare(text, chain(false), chain(true), { maxOrders: 1 })).orders?.groups).toEqual([]);
  });

  test('a deadlock that the lock views show before its victim is chosen', async () => {
    const detectingAfter = (polls: number): SqlServer => {
      const server = new LockingServer();
      let seen = 0;
      server.onPoll = (waits) => {
        if (waits.length === 2 && ++seen === polls) systemClock.nextTurn(() => server.abort(waits[1]!.waiter));
        return waits;
      };
      return server;
    };
    const text = `A: BEGIN\nB: BEGIN\nA: ${set(1, 1)}\nB: ${set(2, 2)}\nA: ${set(2, 1)}\nB: ${set(1, 2)}`;
    const { orders } = await compare(text, detectingAfter(1), detectingAfter(3), { maxOrders: 1 });
    expect(orders).toMatchObject({ groups: [], summary: expect.not.stringContaining('wait') as string });
  });

  test('a statement that the timeout kills is inconclusive', async () => {
    const killed = new LockingServer(responding(get(1), () => sqlError(1317, 'no response within 30000 ms')));
    const { orders } = await compare(session('A', get(1)), new LockingServer(), killed);
    expect(orders?.summary).toBe('no confirmed difference in 1 order; 1 inconclusive');
  });

  test('silence without a lock view is inconclusive', async () => {
    const blind = new LockingServer();
    blind.onPoll = () => undefined;
    const noWait = new LockingServer(responding(set(1, 2), () => ({ affectedRows: 1 })));
    const text = session('A', 'BEGIN', set(1, 1)) + session('B', set(1, 2));
    const { failure, orders } = await compare(text, blind, noWait, { maxOrders: 1 });
    expect(failure).toMatchObject({ kind: 'error', message: expect.stringMatching(/^inconclusive: /) as string });
    expect(orders?.groups).toMatchObject([{ verdict: 'unconfirmed', schedule: undefined }]);
  });
});

describe('both servers are cleaned up', () => {
  test('after an interrupt, and the differences found so far are kept', async () => {
    const interrupt = new AbortController();
    const first = new LockingServer();
    const second = new LockingServer(async (sql) => {
      if (sql.startsWith('DROP') && interrupt.signal.aborted)
        await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
      return sql === get(1) ? valueOf(7) : undefined;
    });
    const onProgress = (progress: string): void => void (progress.startsWith('2 of') && interrupt.abort());
    const text = session('A', get(1), get(2)) + session('B', get(3), get(4));
    const { outcome, orders } = await compare(text, first, second, { signal: interrupt.signal, onProgress });
    expect([outcome, orders?.summary]).toEqual(['skipped', 'different in 2 of the first 2 of at most 6 orders']);
    expect([...first.schemas, ...second.schemas]).toEqual([]);
  });

  test('after an interrupt during shrinking, and that difference is kept', async () => {
    const interrupt = new AbortController();
    let runs = 0;
    const second = new LockingServer(
      responding(get(1), () => {
        // The first ten runs confirm the difference, and the next replays it.
        if (++runs === 12) interrupt.abort();
        return valueOf(7);
      }),
    );
    const { orders } = await compare(session('A', get(2), get(1)), new LockingServer(), second, {
      signal: interrupt.signal,
    });
    expect(orders).toMatchObject({
      summary: 'different in 1 of the first 1 of at most 1 order',
      groups: [{ verdict: 'differs', file: 'file-1' }],
    });
    expect([...second.schemas]).toEqual([]);
  });

  test('after an error, which names its server', async () => {
    const [first, second] = [new LockingServer(), new LockingServer(responding('CALL prepare', () => sqlError(1305)))];
    const { reason } = await compare(`setup: CALL prepare\n${writers}`, first, second);
    expect(reason).toMatch(/^on mariadb 10.11.0 \(second\): .*1305/);
    expect([...first.schemas, ...second.schemas]).toEqual([]);
  });

  test('or the failure is reported', async () => {
    const stuck = new LockingServer((sql, { schemas }) =>
      sql.startsWith('DROP') && schemas.size > 0 ? sqlError(1010) : undefined,
    );
    const { outcome, cleanupFailures } = await compare(session('A', get(1)), new LockingServer(), stuck);
    expect([outcome, cleanupFailures]).toEqual(['passed', [expect.stringMatching(/\(second\): DROP DATABASE .*1010/)]]);
  });
});

describe('one server', () => {
  const dirtyCopy = `${session('A', set(1, 1), set(1, 0))}${session('B', `${get(1)} => $b`, 'UPDATE t SET v = $b WHERE id = 2')}finally: ${get(2)} => 0`;

  test('the rules are checked in every order', async () => {
    const { outcome, orders } = await check(`${writers}finally: ${get(1)} => 1 or 2`, new LockingServer());
    expect([outcome, orders?.summary]).toEqual([
      'passed',
      'the rules hold in all 14 orders (the other 6 cannot occur)',
    ]);
  });

  test('a violation stops the search', async () => {
    const { outcome, orders } = await check(dirtyCopy, new LockingServer());
    expect([outcome, orders]).toMatchObject([
      'failed',
      { summary: 'a rule is violated in order 2', isExhaustive: false },
    ]);
  });

  test.each([
    ['an interrupt', 'skipped'],
    ['a lost connection', 'failed'],
  ])('a violation is still reported if %s stops its shrinking', async (cause, outcome) => {
    const interrupt = new AbortController();
    let runs = 0;
    const server = new LockingServer((sql) => {
      // Two serial orders and two of the search run first. The test's own schema is not counted.
      if (!/^CREATE DATABASE \w+_order /.test(sql) || ++runs < 5) return undefined;
      if (cause === 'a lost connection') return sqlError(2013);
      interrupt.abort();
      return undefined;
    });
    const result = await check(dirtyCopy, server, { signal: interrupt.signal });
    expect([result.outcome, result.orders?.summary]).toEqual([outcome, 'a rule is violated in order 2']);
  });

  test('a connection that is lost while a rule is checked is an error, not a violation', async () => {
    const server = new LockingServer(responding(get(2), () => sqlError(2013)));
    const { failure } = await check(dirtyCopy, server);
    expect(failure).toMatchObject({ kind: 'error', message: expect.stringContaining('2013') });
  });

  test('orders in which a session fails are counted, because their finally: lines are not checked', async () => {
    const server = new LockingServer(responding(set(1, 2), () => sqlError(1213)));
    const text = `${session('A', set(1, 1))}${session('B', set(1, 2))}finally: ${get(1)} => 3`;
    expect((await check(text, server)).orders?.summary).toBe(
      'the rules hold in all 2 orders; finally: was not checked in 2 orders in which a session failed',
    );
  });

  test('orders that end in a wait are counted, because their finally: lines are not checked', async () => {
    const text = `${session('A', 'BEGIN', set(1, 1))}${session('B', set(1, 2))}finally: ${get(1)} => 2`;
    expect((await check(text, new LockingServer())).orders?.summary).toBe(
      'the rules hold in all 3 orders; finally: was not checked in 1 order that ended in a wait',
    );
  });
});

describe('memory does not grow with the number of orders', () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const readers = 'ABCDEFG'
    .split('')
    .map((name, at) => session(name, get(at)))
    .join('');
  const text = `${readers}finally: ${get(1)} => 0`;
  const different = (): SqlServer => new LockingServer(responding(get(4), () => valueOf(1)));

  test.each([
    ['on one server', (options: Options) => check(text, new LockingServer(), options)],
    ['on two that differ', (options: Options) => compare(text, new LockingServer(), different(), options)],
  ])('%s', async (_, search) => {
    const interrupt = new AbortController();
    const heap: number[] = [];
    const onProgress = (progress: string): void => {
      // The same count can be reported more than once.
      if (!progress.startsWith(heap.length === 0 ? '600 of' : '1,600 of')) return;
      // V8 frees the bytecode of earlier tests only after several collections, which would hide a leak.
      // A single reading is sometimes about 300 kB too high, so the lowest one counts.
      const readings = Array.from({ length: 12 }, () => {
        collect();
        return process.memoryUsage().heapUsed;
      });
      if (heap.push(Math.min(...readings)) === 2) interrupt.abort();
    };
    await search({ maxOrders: 10_000, signal: interrupt.signal, onProgress });
    // Compiled code adds about 150 bytes per order over this stretch. One retained connection name per session adds 350.
    expect((heap[1]! - heap[0]!) / 1000).toBeLessThan(350);
  });
});

test('a search that does not stop after an interruption is a clean-up failure', async () => {
  const [clock, interrupt] = [new SimulatedClock(), new AbortController()];
  const search = (): Promise<void> => new Promise(() => interrupt.abort());
  const stuck = { ...twoServerTest('both', parseSchedule(writers), { maxOrders: 1, save: () => 'file' }), search };
  const running = runOrdersTest(stuck, new LockingServer(), { signal: interrupt.signal }, { clock });
  const result = await clock.runUntil(running, { limitMs: 600_000 });
  expect(result?.cleanupFailures).toEqual([expect.stringContaining('may have left its schemas')]);
});
