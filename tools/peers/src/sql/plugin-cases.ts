import { deepEqual } from 'node:assert/strict';
import type { SqlServer } from '@tikv-client/sql-session';
import { runHarness } from './run-harness.js';
import type { HarnessResult } from './run-harness.js';
import type { SqlCase } from './sql-case.js';

/** Runs a file of Python handlers with the harness on this server. */
function runPlugins(file: string, { address }: SqlServer, timeout: string): readonly HarnessResult[] {
  const target = ['--target', address.replace(/\/\w+$/, '')];
  return runHarness(['python', `test/plugins/${file}`, ...target, '--timeout', timeout]);
}

export const pluginCases: readonly SqlCase[] = [
  {
    id: 'Python handlers run against the server',
    async run({ server }) {
      const results = runPlugins('transfers.py', server, '60s');
      deepEqual(
        results.map(({ title, outcome, failure }) => [title, outcome, failure?.message]),
        ['Values', 'Waiting', 'LeftLocked'].map((title) => [title, 'passed', undefined]),
      );
    },
  },
  {
    id: 'a handler that asserts, one that crashes and one that hangs fail with different errors, and leave nothing behind',
    async run({ server }) {
      await using connection = await server.connect();
      const schemas = async (): Promise<unknown> => (await connection.query("SHOW DATABASES LIKE 'th_%'")).rows;
      const before = await schemas();
      deepEqual(
        runPlugins('failures.py', server, '5s').map(({ title, failure }) => [title, failure?.kind, failure?.message]),
        [
          [
            'Asserting',
            'assertion',
            `assert connection.execute_query("SELECT SUM(amount) AS amount FROM stock")[0]["amount"] == 6, but the left side was Decimal('5') and the right one 6 (line 14)`,
          ],
          ['Crashing', 'crash', 'python3 exited with code 7 in execute'],
          [
            'Hanging',
            'timeout',
            'timed out in execute at line 38 after 5000 ms: conn_1: UPDATE stock SET amount = 9 => waits for conn_0 (row)',
          ],
        ],
      );
      deepEqual(await schemas(), before);
    },
  },
];
