import { recordServer, replayServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { runTest } from '../../suite/run-test.js';
import { alterUser } from './alter-user.js';
import { specializedObjects } from './specialized-objects.js';

const prefix = 'Ab3dEf7hIjK1mN9.';
const grants = specializedObjects.find(({ id }) => id === 'D15')!;

/** Imitates the accounts of TiDB Cloud: it tracks grants, and echoes each change in SHOW CREATE USER. */
function cloud(): ScriptedServer {
  let granted = '';
  let altered = '';
  const server = new ScriptedServer((statement) => {
    const names = [...statement.matchAll(/'([^']*)'@/g)].map(([, name = '']) => name);
    if (names.some((name) => !name.startsWith(prefix) || name.length > 32)) return failure(1105, 'invalid user name');
    if (statement.includes('CURRENT_USER')) return { columns: ['login'], rows: [{ login: `${prefix}root@%` }] };
    if (statement.startsWith('SHOW GRANTS')) return { columns: ['c'], rows: [{ c: granted }] };
    if (statement.startsWith('SHOW CREATE')) return { columns: ['c'], rows: [{ c: altered }] };
    if (statement.includes('nobody')) return statement.includes('IF EXISTS') ? { warnings: 1 } : failure(1396);
    if (/^(GRANT|REVOKE)/.test(statement)) granted = statement;
    if (statement.startsWith('ALTER')) altered = statement.includes('IDENTIFIED') ? altered + statement : statement;
    return {};
  });
  return Object.assign(server, { product: 'tidb', address: `mysql://${prefix}root@127.0.0.1:4000/` });
}

test.each([grants, ...alterUser])("$id names its users with TiDB Cloud's prefix", async (each) => {
  const { outcome, reason, cleanupFailures } = await runTest(each, cloud());
  expect([outcome, reason, cleanupFailures]).toEqual(['passed', undefined, undefined]);
});

test('a recording of TiDB Cloud keeps the prefix', async () => {
  const recorded = recordServer(cloud());
  await runTest(grants, recorded.server);
  const { outcome, reason } = await runTest(grants, replayServer(recorded.recording()));
  expect([outcome, reason]).toEqual(['passed', undefined]);
});
