import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { needProgram } from '../../../../tools/vitest/need-program.js';
import { startImportServer } from '../../src/index.js';
import type { TestRunResult } from '../../src/run/tests/run-result.js';
import { programInFolder } from './program.js';
import { testModule } from './test-module.js';

const { call, folder, write } = programInFolder();
const recording = join(import.meta.dirname, '../../../sql-test/test/recordings/mariadb-10.11.jsonl');
/** Node's arguments for running the harness. */
const ownProgram =
  process.env['TEST_BUILT_PACKAGES'] === '1'
    ? [join(import.meta.dirname, '../../dist/cli/main.js')]
    : ['--conditions=source', '--import', 'tsx', join(import.meta.dirname, '../../src/cli/main.ts')];

describe('running tests', () => {
  test('suites run on a recording, and `report` rebuilds the same reports from the saved result', async () => {
    const { code, lines } = await call(
      `run ddl txn --tests savepoint,D01 --target replay:${recording} --scale 1 --json @r.json --junit @r.xml --report @r.html`,
    );
    expect(code).toBe(0);
    const run = JSON.parse(readFileSync(join(folder, 'r.json'), 'utf8')) as TestRunResult;
    expect(run.tests.map(({ id }) => id)).toContain('D01');
    expect(lines.join('\n')).toContain(`${run.tests.length} found · ${run.tests.length} passed · 0 failed`);
    const again = await call('report @r.json --junit @again.xml --report @again.html');
    expect(again.code).toBe(0);
    for (const kind of ['xml', 'html'])
      expect(readFileSync(join(folder, `again.${kind}`), 'utf8')).toBe(readFileSync(join(folder, `r.${kind}`), 'utf8'));
  });

  test("a module's tests run with its flags, and the failed ones can be rerun alone", async () => {
    write('own.js', testModule('own-1', 'own-2'));
    await using jobs = await startImportServer();
    const server = { TIDB_URL: jobs.url };
    const first = await call('run @own.js --least 1 --json @own.json', server);
    expect([first.code, first.lines.join('\n').split('\n')[0]]).toEqual([1, 'FAILED own-2 (assertion) its own']);
    const second = await call('run @own.js --least 0 --rerun-failures @own.json --repeat 3 --json @own.json', server);
    expect(second.code).toBe(0);
    const { tests } = JSON.parse(readFileSync(join(folder, 'own.json'), 'utf8')) as TestRunResult;
    expect(tests.map(({ id, seed }) => `${id} ${seed}`)).toEqual(['own-2 1', 'own-2 2', 'own-2 3']);
  });

  test('a test can inject a fault that resets every connection', async () => {
    write(
      'breaks.js',
      `const test = (id, faults) => ({ id, suite: 'own', title: id, tags: [], needs: [], faults, run: async (t) => {
        const { Ann } = await t.sessions('Ann');
        await t.fault('reset-connections');
        t.expect.equal(await Ann.query('CREATE TABLE t (id INT PRIMARY KEY)').then(() => 0, (error) => error.class), 'connection', 'the answer');
        await Ann.reconnect();
        t.expect.affected(await Ann.query('CREATE TABLE t (id INT PRIMARY KEY)'), 0, 'the next answer');
      } });
      export const tests = [test('resets', ['reset-connections']), test('kills', ['kill-server'])];`,
    );
    await using jobs = await startImportServer();
    const { code, lines } = await call('run @breaks.js -v', { TIDB_URL: jobs.url });
    expect(lines.join('\n')).toMatch(/^ok +resets .*2 assertions$/m);
    expect(lines.join('\n')).toContain('cannot inject kill-server: pass --start with the command');
    expect(code).toBe(0);
  });

  test('a wrong result is reported with the line of the test, also in JUnit XML', async () => {
    write(
      'wrong.js',
      `export const wrong = { id: 'wrong', suite: 'own', title: 'its own', tags: [], needs: [], faults: [], run: async (t) => {
        const { A } = await t.sessions('A');
        t.expect.value(await A.query('SELECT VERSION()'), 'none', 'the version');
      } };`,
    );
    await using jobs = await startImportServer();
    const { lines } = await call('run @wrong.js --junit @wrong.xml', { TIDB_URL: jobs.url });
    expect(lines.join('\n')).toContain(`at ${join(folder, 'wrong.js')}:3`);
    const junit = readFileSync(join(folder, 'wrong.xml'), 'utf8');
    expect(junit).toContain(`file="${join(folder, 'wrong.js')}"`);
    expect(junit).toMatch(/^A: SELECT VERSION\(\) =>/m);
  });

  test('a test that forgets an await fails, without affecting the other tests', { timeout: 60_000 }, async () => {
    const body = (id: string, work: string): string =>
      `{ id: '${id}', suite: 'own', title: 'its own', tags: [], needs: [], run: async (t) => {
        const { A } = await t.sessions('A');
        ${work}
        t.expect.equal(1, 1, 'one');
        await A.query('SELECT CONNECTION_ID()');
      } }`;
    const tests = [
      body('query', `A.query('USE nowhere');`),
      body('refusal', `t.expect.refused(A.query('SELECT VERSION()'), 1062, 'a key that is taken');`),
      body(
        'timer',
        `setTimeout(() => { throw new Error('too late'); }, 0); await new Promise((done) => setTimeout(done, 0));`,
      ),
      body('good', ''),
    ];
    write('strays.js', `export const tests = [${tests.join(', ')}];\n`);
    await using jobs = await startImportServer();
    // Use a separate process, because in this one Vitest would also receive the unhandled errors.
    const flags = ['--target', jobs.url, '--json', join(folder, 'strays.json')];
    const program = spawn(process.execPath, [...ownProgram, 'run', join(folder, 'strays.js'), ...flags]);
    const [code] = (await once(program, 'exit')) as [number];
    expect(code).toBe(1);
    const run = JSON.parse(readFileSync(join(folder, 'strays.json'), 'utf8')) as TestRunResult;
    const outcomes = Object.fromEntries(
      run.tests.map(({ id, failure }) => [id, `${failure?.kind}: ${failure?.message}`]),
    );
    const forgotten = 'the test did not await this; check for a missing await';
    expect(outcomes).toEqual({
      query: expect.stringMatching(/^error: 1049 .*Unknown database 'nowhere'/) as string,
      refusal: `assertion: a key that is taken: expected error 1062, got no error; ${forgotten}`,
      timer: `error: too late; ${forgotten}`,
      good: 'undefined: undefined',
    });
  });

  test('comparing runs before and after an upgrade reports the changes', async () => {
    const after = join(import.meta.dirname, '../../../sql-test/test/recordings/mysql-9.6.jsonl');
    const selection = '--tests deadlock,T25,T27 --scale 1';
    expect(await call(`run txn ${selection} --target replay:${recording} --json @before.json`)).toMatchObject({
      code: 0,
    });
    // The baseline supplies the selection of tests, the seed and the scale.
    const same = await call(`run --compare @before.json --target replay:${recording} --json @same.json`);
    expect([same.code, same.lines.join('\n')]).toEqual([
      0,
      expect.stringMatching(/NO DIFFERENCE \(\d+ tests, \d+ results/),
    ]);
    const other = await call(
      `run --compare @before.json --target replay:${after} --json @after.json --junit @c.xml --report @c.html`,
    );
    expect(other.code).toBe(1);
    const difference = [
      '  C: SELECT balance FROM accounts WHERE id = 1 FOR UPDATE NOWAIT',
      '     before: error 1205',
      '     now:    error 3572',
    ];
    expect(other.lines.join('\n')).toContain(difference.join('\n'));
    for (const file of ['c.xml', 'c.html', 'after.json'])
      expect(readFileSync(join(folder, file), 'utf8')).toContain('error 3572');
    const compared = await call('compare @before.json @after.json');
    expect([compared.code, compared.lines.join('\n')]).toEqual([1, expect.stringContaining(difference.join('\n'))]);
    expect(await call('compare @before.json @same.json')).toMatchObject({ code: 0 });
    // Tests that the user deselected are not reported as gone.
    expect(await call(`run --tests T27 --compare @before.json --target replay:${recording}`)).toMatchObject({
      code: 0,
    });
  });

  test('a Python file that cannot be loaded fails, and the other files in its directory still run', async () => {
    needProgram('python3');
    mkdirSync(join(folder, 'plugins'));
    write('plugins/test_broken.py', 'import nothing_of_this_name\n');
    const work = '    def execute(self, context):\n        return PyState.completed()\n';
    write('plugins/test_good.py', `from test_rig_python import *\nclass Good(PyStateHandler):\n${work}`);
    const { code } = await call('python @plugins --json @plugins.json', { PATH: process.env['PATH'] ?? '' });
    expect(code).toBe(1);
    const { tests } = JSON.parse(readFileSync(join(folder, 'plugins.json'), 'utf8')) as TestRunResult;
    const outcomes = tests.map(({ outcome, reason }) => `${outcome} ${reason}`).toSorted();
    expect(outcomes).toEqual([
      expect.stringContaining("test_broken.py cannot be loaded: line 1: ModuleNotFoundError: No module named 'nothing"),
      'passed undefined',
    ]);
  });

  test('Python handlers run on a recording', async () => {
    needProgram('python3');
    write(
      'rows.py',
      [
        'from test_rig_python import PyStateHandler',
        'class Rows(PyStateHandler):',
        '    def execute(self, context):',
        '        context.connection.execute_query("CREATE TABLE t (id INT PRIMARY KEY)")',
        '        context.connection.execute_query("INSERT INTO t VALUES (7)")',
        '        assert context.connection.execute_query("SELECT id FROM t")[0]["id"] == 7',
        '        return "completed"',
      ].join('\n'),
    );
    const path = { PATH: process.env['PATH'] ?? '' };
    expect(await call('python @rows.py --record @rows.jsonl', path)).toMatchObject({
      code: 2,
      lines: ['--record: needs a server; specify one with --target'],
    });
    const jobs = await startImportServer();
    const real = await call('python @rows.py --record @rows.jsonl', { ...path, TIDB_URL: jobs.url });
    await jobs.close();
    expect([real.code, real.lines.join()]).toEqual([0, expect.stringContaining('2 assertions held')]);
    const replayed = await call('python @rows.py --target replay:@rows.jsonl --repeat 2', path);
    expect([replayed.code, replayed.lines.join()]).toEqual([0, expect.stringContaining('4 assertions held')]);
  });

  test('a recording of TiDB is replayed without the server', async () => {
    write('one.txt', 'setup: CREATE TABLE t (id INT PRIMARY KEY)\nA: INSERT INTO t VALUES (1) => 1 changed\n');
    const jobs = await startImportServer();
    const real = await call('run @one.txt --record @one.jsonl', { TIDB_URL: jobs.url });
    await jobs.close();
    const replayed = await call('run @one.txt --target replay:@one.jsonl');
    expect([real.code, replayed.code]).toEqual([0, 0]);
  });

  test('shards and a random order still run every test once', async () => {
    const ids = async (flags: string): Promise<string[]> => {
      await call(`run scale txn --target replay:${recording} --scale 1 --json @s.json ${flags}`);
      const { tests } = JSON.parse(readFileSync(join(folder, 's.json'), 'utf8')) as TestRunResult;
      return tests.map(({ id }) => id);
    };
    const all = await ids('--workers 1');
    const shuffled = await ids('--workers 1 --order random --seed 5');
    expect(shuffled).not.toEqual(all);
    expect(shuffled.toSorted()).toEqual(all.toSorted());
    expect([...(await ids('--shard 1/2')), ...(await ids('--shard 2/2'))].toSorted()).toEqual(all.toSorted());
  });

  test('the isolation matrix has a column for each level', async () => {
    const { code, lines } = await call(`isolation RC rr --target replay:${recording}`);
    expect(code).toBe(0);
    const rows = new Map(
      lines
        .join('\n')
        .split('\n')
        .map((line) => [line.slice(0, 18).trim(), line.slice(18).trim()]),
    );
    expect(rows.get('G0')).toMatch(/^waits +waits +write cycles/);
    expect(rows.get('PMP')).toMatch(/^seen +versions /);
    expect(lines.at(-1)).toContain('OK: 28 found');
  });

  test('the log has every statement at debug level, and rotates its files', async () => {
    await using jobs = await startImportServer();
    const { code } = await call(
      'workload set --operations 300 --log-file @log/h.log --log-level debug --log-size 20k',
      { TIDB_URL: jobs.url },
    );
    expect(code).toBe(0);
    const files = readdirSync(join(folder, 'log')).toSorted();
    expect(files.length).toBeGreaterThan(1);
    const lines = files
      .flatMap((file) =>
        readFileSync(join(folder, 'log', file), 'utf8')
          .trim()
          .split('\n'),
      )
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const countLogged = (message: string): number => lines.filter((line) => line['message'] === message).length;
    expect([countLogged('begin'), countLogged('end'), countLogged('workload')]).toEqual([1, 1, 1]);
    expect(countLogged('statement')).toBeGreaterThanOrEqual(300);
    expect(lines.find((line) => line['message'] === 'statement')).toMatchObject({
      level: 'debug',
      time: expect.any(String),
      session: expect.any(String),
      durationMs: expect.any(Number),
    });
  });

  test('monitor exits when no import job is running', async () => {
    await using jobs = await startImportServer();
    expect(await call('monitor', { TIDB_URL: jobs.url })).toEqual({ code: 0, lines: [] });
  });
});
