import { deepEqual, equal } from 'node:assert/strict';
import { test } from 'node:test';
import { openSessions } from '@tikv-client/sql-session';
import { openServer } from '../server.cjs';

const tables = ['CREATE TABLE purse (id INT PRIMARY KEY, coins INT)', 'INSERT INTO purse VALUES (1, 10), (2, 10)'];

test('two transfers in opposite order deadlock, and one is rolled back', async () => {
  const server = await openServer('deadlock', ...tables);
  const { A, B } = await openSessions(server, ['A', 'B'], { database: 'deadlock' });
  const take = (id) => `UPDATE purse SET coins = coins - 1 WHERE id = ${id}`;
  for (const session of [A, B]) await session.query('BEGIN');
  await A.query(take(1));
  await B.query(take(2));
  const first = A.start(take(2));
  equal(await first.blocked(), true);
  const ends = await Promise.all([first.outcome(), B.start(take(1)).outcome()]);
  deepEqual(ends.map(({ error }) => error?.errno).filter(Boolean), [1213]);
  await server.close();
});
