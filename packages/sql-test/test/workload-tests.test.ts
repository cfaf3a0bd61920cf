import { SimulatedClock } from '@tikv-client/runtime';
import type { SqlProduct, SqlServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { runSqlWorkload, sqlWorkloads } from '../src/suites/index.js';
import { runTest } from '../src/index.js';
import { workloadTests } from '../src/suites/workloads/workload-tests.js';

/**
 * A server of the given product that discards all writes. The statement `fatal` fails with an error that stops the run.
 */
function forgetful(product: SqlProduct, fatal?: string): ScriptedServer & SqlServer {
  const server = new ScriptedServer((statement) => {
    if (statement === fatal) return failure(1064);
    return statement.startsWith('SELECT elements') ? { columns: ['elements'], rows: [{ elements: '' }] } : undefined;
  });
  return Object.assign(server, { product, has: () => false });
}

test.each<[SqlProduct, string]>([
  ['tidb', "SET SESSION tidb_txn_mode = 'optimistic'"],
  ['mysql', 'SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE'],
])('on %s, only workloads that need snapshot isolation enable it', async (product, setting) => {
  const clock = new SimulatedClock();
  const settingsOf = async (id: string): Promise<Set<string>> => {
    const server = forgetful(product, 'BEGIN');
    const test = workloadTests().find((one) => one.id === id);
    await clock.runUntil(runTest(test!, server, {}, { clock }));
    return new Set(server.log.flatMap((line) => /SET SESSION .*/.exec(line) ?? []));
  };
  expect(await settingsOf('workload-append')).toEqual(new Set([setting]));
  expect(await settingsOf('workload-bank')).toEqual(new Set());
  // A caller that runs the workload directly chooses the level, and the finding suggests the setting.
  const chosen = await clock.runUntil(
    runSqlWorkload(forgetful(product), sqlWorkloads['append']!(), { clock, operations: 20 }),
  );
  expect(chosen?.invariants[0]?.findings.at(-1)).toContain(`--prepare "${setting}"`);
});
