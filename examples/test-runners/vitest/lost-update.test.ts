import { openSessions } from '@tikv-client/sql-session';
import { expect, test } from 'vitest';
import { openServer } from '../server.cjs';

const tables = ['CREATE TABLE stock (id INT PRIMARY KEY, amount INT)', 'INSERT INTO stock VALUES (1, 10)'];

test('Bob waits for Ann, then undoes what she has saved', async () => {
  await using server = await openServer('lost_update', ...tables);
  await using s = await openSessions(server, ['Ann', 'Bob'], { database: 'lost_update' });
  await s.Ann.query('BEGIN');
  await s.Ann.query('UPDATE stock SET amount = 9');
  const saving = s.Bob.start('UPDATE stock SET amount = 8');
  expect(await saving.blocked()).toBe(true);
  await s.Ann.query('COMMIT');
  await saving.result();
  expect((await s.Ann.query('SELECT amount FROM stock')).rows).toEqual([{ amount: 8 }]);
});
