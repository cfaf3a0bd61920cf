import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { openSessions } from '@tikv-client/sql-session';
import { expect, test } from 'vitest';
import { sendDdl } from './send-ddl.js';

test.each([
  [2, 1051, 3],
  [Infinity, 8028, 10],
])('DDL that gets error 8028 %d times fails with %i after %i attempts', async (times, errno, attempts) => {
  const server = new ScriptedServer(() => failure(server.log.length <= times ? 8028 : 1051));
  await using s = await openSessions(server, ['A']);
  await expect(sendDdl(s.A, 'DROP TABLE t')).rejects.toMatchObject({ errno });
  expect(server.log).toHaveLength(attempts);
});
