import { SimulatedClock } from '@tikv-client/runtime';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { sqlWorkloads } from '../src/index.js';
import { measureSqlWorkload } from '../src/run/measure-sql-workload.js';
import type { WorkloadResult } from '../src/run/result.js';

/** Runs a workload on a server that rejects every insert from the hundredth on. */
async function run(errno: number): Promise<{ result: WorkloadResult; log: readonly string[]; again: number }> {
  const clock = new SimulatedClock();
  let inserts = 0;
  const server = new ScriptedServer((statement) => {
    if (statement.startsWith('INSERT') && ++inserts >= 100) return failure(errno, 'no more');
    return undefined;
  });
  const options = { clients: 4, seed: 1, prepare: [], faultNames: [], faults: undefined };
  const deps = { clock, signal: new AbortController().signal, onProgress: () => undefined };
  const result = await clock.runUntil(
    measureSqlWorkload(server, sqlWorkloads['set']!(), { operations: 1000 }, options, deps),
  );
  if (result === undefined) throw new Error('it never ended');
  return { result, log: server.log, again: inserts - 100 };
}

test('a run in which every operation fails is inconclusive', async () => {
  const clock = new SimulatedClock();
  // The first connection creates the tables, and the last one reads the final state.
  const server = new ScriptedServer((_, serverId) => (serverId > 1 && serverId < 6 ? failure(1290) : undefined));
  const options = { clients: 4, seed: 1, prepare: [], faultNames: [], faults: undefined };
  const deps = { clock, signal: new AbortController().signal, onProgress: () => undefined };
  const result = await clock.runUntil(
    measureSqlWorkload(server, sqlWorkloads['set']!(), { operations: 50 }, options, deps),
  );
  expect(result?.invariants.map(({ name, result: outcome }) => [name, outcome])).toEqual([
    ['every acknowledged row is there', 'held'],
    ['something was done', 'unknown'],
  ]);
});

test('the operations before a fatal error are reported, and the schema is dropped', async () => {
  const { result, log, again } = await run(1146);
  expect(result.operations).toBeGreaterThan(99);
  expect(result.invariants).toEqual([
    {
      name: 'what was written can be read back',
      title: 'the data can be read back',
      result: 'unknown',
      detail: expect.stringMatching(/^SqlError: 1146 .*no more/) as string,
      findings: [],
    },
  ]);
  // The other clients stopped after the first error.
  expect(again).toBeLessThan(4);
  expect(log.findLast((line) => !line.endsWith('close'))).toMatch(/DROP DATABASE IF EXISTS workload_set_\d+$/);
});
