import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { failure, ScriptedServer } from '../../testing/scripted-server.js';
import { ConnectionIds } from './connection-ids.js';
import { LockMonitor } from './lock-monitor.js';
import { metadataBlockers } from './metadata-locks.js';
import { readTidbWaits } from './tidb-waits.js';

test('a metadata lock is blocked by conflicting holders and stronger requests, but not by compatible locks', () => {
  const lock = (owner: number, type: string, status: string, object = 'TABLE.a.t') => ({ owner, type, status, object });
  const locks = [
    lock(1, 'SHARED_READ', 'GRANTED'),
    lock(2, 'SHARED_UPGRADABLE', 'GRANTED'),
    lock(2, 'EXCLUSIVE', 'PENDING'),
    lock(3, 'SHARED_READ', 'PENDING'),
    lock(4, 'SHARED_READ', 'GRANTED', 'TABLE.a.u'),
    lock(5, 'SHARED_WRITE', 'GRANTED', 'TABLE.a.u'),
    lock(6, 'SHARED_READ_ONLY', 'PENDING', 'TABLE.a.u'),
  ];
  expect([2, 3, 6].map((waiter) => metadataBlockers(locks, waiter))).toEqual([[1], [1, 2], [5]]);
});

test("TiDB's blocked DDL jobs are matched by schema and table, and a long run time counts as a wait only without tidb_mdl_view", () => {
  const running = [
    { id: 1, db: 'a', time: 9, info: 'ALTER TABLE t ADD n INT' },
    { id: 2, db: 'b', time: 9, info: 'ALTER TABLE t ADD n INT' },
    { id: 3, db: 'a', time: 0, info: 'DROP TABLE `t`' },
    { id: 4, db: 'a', time: 1, info: "SELECT GET_LOCK('x', 10)" },
    { id: 5, db: 'a', time: 9, info: 'SELECT SLEEP(10) FROM t' },
  ];
  const jobs = [{ db_name: 'a', table_name: 't', query: 'ALTER TABLE t ADD n INT', session_id: 7 }];
  const kinds = (view: typeof jobs | undefined): string[] =>
    readTidbWaits(running, view, Number).map(({ waiter, kind }) => `${waiter} ${kind}`);
  expect(kinds(jobs)).toEqual(['1 metadata', '3 metadata', '4 named']);
  expect(kinds(undefined)).toEqual(['1 unknown', '2 unknown', '4 named']);
});

test("two processes that poll in alternation let InnoDB's cache refresh", async () => {
  const clock = new SimulatedClock();
  let readAt = clock.monotonic();
  let refreshes = 0;
  const connection = await new ScriptedServer((statement) => {
    if (!statement.includes('innodb_trx')) return;
    if (clock.monotonic() - readAt > 100) refreshes++;
    readAt = clock.monotonic();
  }).connect();
  const poll = async (offsetMs: number): Promise<void> => {
    const ids = new ConnectionIds(() => false);
    const monitor = new LockMonitor({
      product: 'mariadb',
      version: '10.11.0',
      clock,
      ids,
      connection: () => Promise.resolve(connection),
    });
    await clock.sleep(offsetMs);
    for (let polls = 0; polls < 20; polls++) await monitor.waits();
  };
  await clock.runUntil(Promise.all([poll(0), poll(55)]));
  expect(refreshes).toBeGreaterThan(5);
});

test.each(['tidb', 'mariadb'] as const)(
  'a slow %s has one poll in flight, however many callers ask',
  async (product) => {
    const clock = new SimulatedClock();
    let inFlight = 0;
    let mostInFlight = 0;
    const server = new ScriptedServer(async () => {
      mostInFlight = Math.max(mostInFlight, ++inFlight);
      await clock.sleep(200);
      inFlight--;
    });
    const connection = await server.connect();
    const ids = new ConnectionIds(() => false);
    const monitor = new LockMonitor({
      product,
      version: '',
      clock,
      ids,
      connection: () => Promise.resolve(connection),
    });
    const polls: Promise<unknown>[] = [];
    for (let callers = 0; callers < 100; callers++) {
      polls.push(monitor.waits());
      await clock.runUntil(clock.sleep(20));
    }
    await clock.runUntil(Promise.all(polls));
    expect(mostInFlight).toBe(1);
  },
);

test('a caller gets a poll that starts after its call, even if the poll in flight fails', async () => {
  const clock = new SimulatedClock();
  const server = new ScriptedServer(async (statement) => {
    const isFirst = server.log.length === 1;
    await clock.sleep(200);
    return isFirst ? failure(2013) : { rows: statement.includes('data_lock_waits') ? [{ waiter: 2, blocker: 1 }] : [] };
  });
  const ids = new ConnectionIds(() => false);
  const monitor = new LockMonitor({ product: 'tidb', version: '', clock, ids, connection: () => server.connect() });
  const first = monitor.waits();
  await clock.runUntil(clock.sleep(100));
  expect(await clock.runUntil(Promise.allSettled([first, monitor.waits()]))).toMatchObject([
    { reason: { errno: 2013 } },
    { value: [{ waiter: 2, blockers: [1] }] },
  ]);
});

test('handles of closed connections are evicted first', () => {
  const ids = new ConnectionIds((serverId) => serverId === open);
  const id = (count: number): bigint => 2n ** 62n + BigInt(count * 2 + 1);
  const open: number = ids.serverIdOf(id(0));
  const closed = ids.serverIdOf(id(1));
  for (let count = 2; count <= 10_000; count++) ids.serverIdOf(id(count));
  expect([ids.idOf(open), ids.idOf(closed)]).toEqual([id(0), closed]);
});

test.each([
  ['5.7.24', 'information_schema.innodb_lock_waits'],
  ['8.0.20', 'performance_schema.data_lock_waits'],
])('the waits of MySQL %s are read from %s', async (version, view) => {
  const clock = new SimulatedClock();
  const server = new ScriptedServer((sql) => ({ rows: sql.includes(view) ? [{ waiter: 2, blocker: 1 }] : [] }));
  const ids = new ConnectionIds(() => false);
  const monitor = new LockMonitor({ product: 'mysql', version, clock, ids, connection: () => server.connect() });
  expect(await clock.runUntil(monitor.waits())).toMatchObject([{ waiter: 2, blockers: [1] }]);
});
