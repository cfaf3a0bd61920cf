import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@tikv-client/runtime';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import type { TestResult } from '@tikv-client/sql-test';
import { KillSwitch } from '@tikv-client/workloads/internal';
import { afterAll, expect, test } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { pythonJob } from '../src/run/tests/python-job.js';
import type { PythonJobOptions } from '../src/run/tests/python-job.js';
import { dispatchJobs } from '../src/run/tests/dispatch-jobs.js';

const folder = mkdtempSync(join(tmpdir(), 'harness-python-jobs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'test_stock.py');
writeFileSync(
  file,
  `from test_rig_python import DatabaseError, PyState, PyStateHandler

class Striking(PyStateHandler):
    faults = ["kill-server"]

    def execute(self, context):
        context.fault("kill-server")
        try:
            context.connection.execute_query("SELECT 1")
        except DatabaseError as error:
            assert error.error_class == "connection"
        return PyState.completed()

class Undeclared(PyStateHandler):
    def execute(self, context):
        context.fault("kill-server")

class Peaceful(PyStateHandler):
    def execute(self, context):
        context.connection.execute_query("CREATE TABLE t (id INT)")
        return PyState.completed()
`,
);

async function run(server: ScriptedServer, more: Partial<PythonJobOptions> = {}): Promise<readonly TestResult[]> {
  needProgram('python3');
  const options: PythonJobOptions = {
    context: { host: null, port: null, username: null, password: null, database: null },
    environment: process.env,
    timeoutMs: 30_000,
    openServer: () => server,
    selects: () => true,
    runTag: () => 'abcdefgh',
    ...more,
  };
  const deps = { clock: systemClock, openServer: () => Promise.reject(new Error('no server here')) };
  const job = pythonJob({ path: file, found: false }, options, deps);
  const { signal } = new AbortController();
  return dispatchJobs([job], { workers: 4, repeat: 1, signal, onResult: () => undefined });
}

test('each handler has a separate schema, and one that injects faults runs last and alone', async () => {
  const faults = new KillSwitch();
  const server = new ScriptedServer(() => (faults.isDown ? failure(2013) : undefined));
  const results = await run(server, { injection: { server, faults } });
  expect(results.map(({ title, outcome, reason }) => [title, outcome, reason])).toEqual([
    ['Undeclared', 'failed', 'ValueError in execute: the test does not declare kill-server in its faults (line 16)'],
    ['Peaceful', 'passed', undefined],
    ['Striking', 'passed', undefined],
  ]);
  expect(results[2]?.steps.map(({ title, depth }) => [title, depth])).toContainEqual(['the server is killed', 1]);
  const schemas = server.log.filter((line) => line.includes('DATABASE')).map((line) => line.replace(/^\d+: /, ''));
  expect(schemas).toEqual(
    ['undeclared', 'peaceful', 'striking'].flatMap((name) => [
      `CREATE DATABASE th_stock${name}_abcdefgh`,
      `DROP DATABASE IF EXISTS th_stock${name}_abcdefgh`,
    ]),
  );
});

test('a handler is skipped if its faults are unavailable, and the schema of a failed handler can be kept', async () => {
  const server = new ScriptedServer();
  const results = await run(server, { keepFailedSchemas: true });
  expect(results.at(-1)).toMatchObject({ title: 'Striking', outcome: 'skipped' });
  expect(server.log.join('\n')).not.toContain('DROP DATABASE IF EXISTS th_stockundeclared');
});

test('files that share a schema run one at a time', () => {
  const options = { environment: {}, timeoutMs: 1, selects: () => true, runTag: () => '' };
  const context = { host: null, port: null, username: null, password: null, database: 'shop' };
  const deps = { clock: systemClock, openServer: () => Promise.reject(new Error('no server here')) };
  const jobWith = (openServer?: () => ScriptedServer): unknown =>
    pythonJob({ path: file, found: false }, { ...options, context, openServer }, deps).exclusive;
  expect(jobWith(() => new ScriptedServer())).toBe(true);
  expect(jobWith()).toBe('partly');
});
