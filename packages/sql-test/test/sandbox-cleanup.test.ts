import { runSchedule } from '@tikv-client/sql-schedule';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';

// This test is here because `npm test` gives it the built sql-schedule, where esbuild has compiled `using`.
test('a failed undo step is the only one reported, and the later steps still run', async () => {
  const server = new ScriptedServer((statement) => {
    if (statement.startsWith('SELECT @@GLOBAL')) return { columns: ['value'], rows: [{ value: 7 }] };
    return /max_connections = 7/.test(statement) ? failure(1227, 'denied') : undefined;
  });
  const { cleanupFailures } = await runSchedule(
    server,
    'A: SET GLOBAL lock_wait_timeout = 1\nA: SET GLOBAL max_connections = 100',
  );
  expect(cleanupFailures).toEqual(['SET GLOBAL max_connections = 7: error 1227: denied']);
  expect(server.log.filter((line) => line.endsWith('= 7')).at(-1)).toMatch(/SET GLOBAL lock_wait_timeout = 7$/);
});
