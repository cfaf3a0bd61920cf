// @module-tag slow
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { systemClock } from '@tikv-client/runtime';
import { parseRecording, replayServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import type { TestResult } from '@tikv-client/sql-test';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { findPythonFiles } from '../src/plugin/python/find-python-files.js';
import { runPythonFile } from '../src/plugin/python/run-python-file.js';
import type { PythonRunOptions } from '../src/plugin/python/run-python-file.js';
import { statementsBeforeFailure } from '../src/report/failure-trace.js';

const folder = mkdtempSync(join(tmpdir(), 'harness-python-'));
beforeEach(() => needProgram('python3'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, text);
  return path;
}

async function run(file: string, options: Partial<PythonRunOptions> = {}): Promise<TestResult[]> {
  const context = { host: 'localhost', port: 4000, username: 'root', password: null, database: null };
  const results: TestResult[] = [];
  const deps = { clock: systemClock, openServer: () => Promise.reject(new Error('no server here')) };
  const given = { context, environment: process.env, timeoutMs: 30_000, ...options };
  for await (const result of runPythonFile(file, given, deps)) results.push(result);
  return results;
}

const verdicts = join(import.meta.dirname, 'plugins/verdicts.py');

const manual = join(import.meta.dirname, '../../../docs/testing/python-plugins.md');

test('a handler that defines enter() gets its connections once', async () => {
  const three = ['conn_0', 'conn_1', 'conn_2'];
  const cases: [enter: string, sessions: string[]][] = [
    ['pass', three],
    ['super().enter(context)', three],
    ['a, b, c = self.connections', three],
    ['first = self.connections[0]; super().enter(context); assert first is self.connections[0]', three],
    ['self.connection_count = 1', ['conn_0']],
    ['self.connection_count = 1; super().enter(context)', ['conn_0']],
    ['self.connections = [RealPyConnection(connection_id="own")]', ['own']],
    ['self.connections.append(RealPyConnection(connection_id="own"))', ['own']],
    ['self.connections += [RealPyConnection(connection_id="own")]', ['own']],
    ['self.connections = self.connections + [RealPyConnection(connection_id="own")]', ['own']],
    [
      'self.pool.append(RealPyConnection(connection_id="own"))\n    def __init__(self): self.pool = self.connections = []',
      ['own'],
    ],
    [
      'self.pool.append(RealPyConnection(connection_id="own"))\n    def __init__(self): self.pool = []\n    connections = property(lambda self: self.pool)',
      ['own'],
    ],
    ['if not self.connections: self.connections = [RealPyConnection(connection_id="own")]', ['own']],
    ['self.connections.append(RealPyConnection(connection_id=f"own{len(self.connections)}"))', ['own0']],
    ['assert len([] + self.connections) == 3 and context.connections == [context.connection]', three],
    [
      'self.execute = lambda c: self.connections.append(RealPyConnection(connection_id="own")) or _Each.execute(self, c)',
      ['own'],
    ],
  ];
  const handlers = cases.map(
    ([enter], at) => `class Case${at}(_Each):\n    def enter(self, context):\n        ${enter}`,
  );
  const file = write(
    'enter.py',
    `from test_rig_python import *
class _Each(MultiConnectionTestHandler):
    def execute(self, context):
        for connection in self.connections:
            connection.execute_query("DO 1")
        return PyState.completed()
${handlers.join('\n')}
class State(Case0):
    def exit(self, context):
        assert len(context.connections) == 2
class Flow(PyWorkflow):
    connection_count = 2
    initial = "only"
    states = {"only": State}
    def enter(self, context):
        pass
`,
  );
  const results = (await run(file, { server: new ScriptedServer() })).filter(({ title }) => title !== '_Each');
  const used = results.map(
    ({ reason, statements }) =>
      reason ?? statements.filter(({ statement }) => statement === 'DO 1').map(({ session }) => session),
  );
  expect(used).toEqual([...cases.map(([, sessions]) => sessions), three.map((name) => expect.stringContaining(name))]);
});

describe('parameters of a query in Python', () => {
  /** Runs Python statements, in which `c` is the handler's connection. */
  const handler = (name: string, body: string): string =>
    write(
      name,
      `from datetime import date, datetime, timedelta
from decimal import Decimal
from test_rig_python import MultiConnectionTestHandler, PyState
class Parameters(MultiConnectionTestHandler):
    def execute(self, context):
        c = context.connection
${body.replaceAll(/^\s*/gm, '        ')}
        return PyState.completed()
`,
    );

  test.each(['mock', 'real'])('become literals on a %s connection', async (kind) => {
    const file = handler(
      `parameters_${kind}.py`,
      String.raw`c.execute_query("SET %s, %s, %s, %s, %s", (None, True, 2**64 - 1, 0.1, Decimal("1E+2")))
      c.start_query("SET %s, %s, '100%%?'", ["it's \\ %s", b"\x00\xff"]).result()
      c.execute_query("SET %(day)s, %(ids)s, %(day)s", {"day": date(2024, 2, 29), "ids": [1, "a"]})
      c.execute_query("SET %s, %s", (datetime(2024, 2, 29, 1, 2, 3, 4), -timedelta(days=2, microseconds=5)))
      self.execute_concurrent_operations([{"operation": "query", "query": "SET %s", "parameters": [7]}])
      c.execute_query("SET '100%'")`,
    );
    const [result] = await run(file, kind === 'real' ? { server: new ScriptedServer() } : {});
    expect(result?.reason).toBeUndefined();
    expect(result?.statements.map(({ statement }) => statement).filter((sql) => sql.startsWith('SET'))).toEqual([
      'SET NULL, 1, 18446744073709551615, 0.1, 100',
      String.raw`SET 'it''s \\ %s', x'00ff', '100%?'`,
      "SET '2024-02-29', (1, 'a'), '2024-02-29'",
      "SET '2024-02-29 01:02:03.000004', '-48:00:00.000005'",
      'SET 7',
      "SET '100%'",
    ]);
  });

  test.each([
    ['"SET ?", (1,)', 'write %s or %(name)s for a value'],
    ['"SET %s, %s", (1,)', 'the parameters do not match the placeholders'],
    ['"SET %s", {"a": 1}', 'named parameters need placeholders'],
    ['"SET %s", "a"', 'parameters must be a tuple, a list or a dict, got str'],
    ['"SET %s", [float("nan")]', 'SQL has no number nan'],
    ['"SET %s", [object()]', 'a parameter of type object has no SQL literal'],
  ])('%s is rejected', async (call, problem) => {
    const [result] = await run(handler('wrong_parameters.py', `c.execute_query(${call})`));
    expect(result?.reason).toContain(problem);
  });
});

describe('plugins in Python', () => {
  test("the manual's example finds a lost update in a recording of MariaDB", async () => {
    const file = write('lost_update.py', /```python\n(.*?)```/s.exec(readFileSync(manual, 'utf8'))?.[1] ?? '');
    const recorded = readFileSync(join(import.meta.dirname, 'recordings/lost-update.jsonl'), 'utf8');
    const recording = parseRecording(recorded.replaceAll('"lost_update.py', `"${file}`));
    const [result] = await run(file, { server: replayServer(recording) });
    expect(result).toMatchObject({ outcome: 'failed', reason: expect.stringContaining("Ann's change is lost") });
  });

  test("the manual's workflow runs through its states, and detects a lock wait", async () => {
    const [, , example = ''] = readFileSync(manual, 'utf8').split('```python\n');
    const file = write('shop.py', example.split('```')[0] ?? '');
    const recorded = readFileSync(join(import.meta.dirname, 'recordings/shop.jsonl'), 'utf8');
    const server = replayServer(parseRecording(recorded.replaceAll('"shop.py', `"${file}`)));
    const [shop, ...others] = await run(file, { server });
    expect(others).toEqual([]);
    expect(shop).toMatchObject({ title: 'Shop', outcome: 'passed', assertions: 5 });
    const states = ['opening', 'selling', 'selling', 'selling', 'counting'];
    expect(shop?.steps.map(({ title }) => title).slice(4)).toEqual([...states, 'exit']);
    const waits = shop?.statements.filter(({ answer }) => answer === 'waits, then 1 changed');
    expect(waits?.map(({ session }) => session)).toEqual(['conn_1', 'conn_1', 'conn_1']);
  });

  test('a workflow that makes a forbidden transition reports the state that it came from', async () => {
    const results = await run(join(import.meta.dirname, 'plugins/workflows.py'));
    expect(results.map(({ title, failure, steps }) => [title, failure?.message, steps.at(-2)?.title])).toEqual([
      ['Forbidden', 'returned Error: it may lead to second, not to Completed (in first)', 'first'],
      ['Unknown', "ValueError in execute: Unknown names 'third', which has no handler", 'execute'],
      ['Lost', 'returned Error: it may lead to first, second, Completed, not to nowhere (in second)', 'second'],
      ['Circling', 'returned Error: no end after 5 steps (in first)', 'first'],
      ['Raising', 'KeyError in raising: 1 (line 27)', 'raising'],
      ['Stateless', undefined, undefined],
    ]);
  });

  test('each way in which a handler can finish has a distinct verdict', async () => {
    const results = await run(verdicts, { selects: (name) => name !== 'Hanging' });
    const table = results.map(
      ({ title, outcome, assertions, reason, failure }) =>
        `${title}: ${outcome}, ${assertions}${reason === undefined ? '' : `, ${failure?.kind ?? 'reason'}: ${reason}`}`,
    );
    expect(table.join('\n')).toMatchInlineSnapshot(`
      "Passing: passed, 3
      Asserting: failed, 1, assertion: rows are missing: assert len(found) == 3, but the left side was 2 and the right one 3 (line 22)
      Raising: failed, 0, error: ValueError in enter: no such thing (line 28)
      RaisingInExecute: failed, 0, error: KeyError in execute: 'missing' (line 33)
      Erring: failed, 0, assertion: returned Error: three rows are missing
      Unfinished: failed, 0, assertion: finished in state Connecting, expected Completed
      Unanswered: failed, 0, error: the mock connection 'default' has no answer for: SELECT COUNT(*) FROM account; set one with connection.answer(statement, rows), or give a server with --target (line 51)
      Leaving: failed, 0, error: SystemExit in execute: 0 (line 57)
      Crashing: failed, 0, crash: python3 exited with code 7 in execute
      Several: passed, 4
      _Hidden: skipped, 0, reason: its name begins with _
      Empty: skipped, 0, reason: it has no enter, execute or exit of its own"
    `);
    const printed = Object.fromEntries(results.map(({ title, output }) => [title, output]));
    expect(printed).toMatchObject({
      Passing: expect.stringContaining('Content-Length: 5') as string,
      RaisingInExecute: 'exit was called\n',
      Crashing: 'on the way down\n',
    });
  });

  test('the smallest handler passes without a server', { tags: 'quick' }, async () => {
    expect(await run(join(import.meta.dirname, 'plugins/example.py'))).toMatchObject([
      { title: 'MyHandler', outcome: 'passed', statements: [{ session: 'default', statement: 'SELECT 1' }] },
    ]);
  });

  test("a mock's result is labelled, so that it is not mistaken for a server's", async () => {
    const [unanswered] = await run(verdicts, { selects: (name) => name === 'Unanswered' });
    expect(statementsBeforeFailure(unanswered!)).toEqual(['default: SELECT COUNT(*) FROM account => mock result']);
  });

  test('a misspelt execute fails, a failure has its source line, and the context hides its password', async () => {
    const file = join(import.meta.dirname, 'plugins/misspelt.py');
    const context = { host: 'localhost', port: 4000, username: 'root', password: 'hunter2', database: null };
    const results = await run(file, { context });
    expect(results.slice(0, -1).map(({ outcome, reason }) => `${outcome}: ${reason}`)).toEqual([
      'failed: Misspelt.exeucte is never called: rename it to execute',
      'failed: MisspeltBesideEnter.excute is never called: rename it to execute',
      'failed: OtherName has no execute method, so run would never be called',
      'skipped: it has no enter, execute or exit of its own',
    ]);
    expect(results.at(-1)?.failure?.source).toEqual({ file, line: 32, text: 'assert self.entry() == 2' });
    expect(results.at(-1)?.output).toContain("username='root', password='***'");
  });

  test('a schema that cannot be dropped is reported beside the verdict', async () => {
    const server = new ScriptedServer((statement) => (statement.startsWith('DROP') ? failure(1010) : undefined));
    const handler = 'class Fine(PyStateHandler):\n    def execute(self, context):\n        return "Completed"\n';
    const file = write('fine.py', `from test_rig_python import PyStateHandler\n${handler}`);
    const [result] = await run(file, { server, schemaOf: () => 'own' });
    expect(result).toMatchObject({ outcome: 'passed', cleanupFailures: [expect.stringContaining('schema own')] });
  });

  test('a handler that hangs is killed, and its line is reported', async () => {
    const [hung] = await run(verdicts, { selects: (name) => name === 'Hanging', timeoutMs: 6000 });
    expect(hung).toMatchObject({
      outcome: 'failed',
      failure: { kind: 'timeout', message: 'timed out in execute at line 68 after 6000 ms' },
    });
  });

  test.each([
    ['import nothing_of_this_name\n', "line 1: ModuleNotFoundError: No module named 'nothing_of_this_name'"],
    ['\ndef f(:\n', 'line 2: invalid syntax'],
    ['import os\nos._exit(3)\n', 'python3 exited with code 3 while importing it'],
    ['import sys\nsys.exit(1)\n', 'line 2: SystemExit: 1'],
  ])('%j is rejected with a one-line message', async (text, why) => {
    const file = write('refused.py', text);
    await expect(run(file)).rejects.toMatchObject({ message: `${file} cannot be loaded: ${why}` });
  });

  test("a handler that blocks on its own lock is killed, and the lock's holder is reported", async () => {
    const server = new ScriptedServer((statement) =>
      statement.startsWith('UPDATE') && statement.endsWith('9') ? new Promise(() => {}) : undefined,
    );
    // Connection 1 is the context's default connection.
    server.waits = [{ waiter: 3, blockers: [2], kind: 'row' }];
    const file = join(import.meta.dirname, 'plugins/failures.py');
    const [hung] = await run(file, { server, selects: (name) => name === 'Hanging', timeoutMs: 6000 });
    const wait = 'conn_1: UPDATE stock SET amount = 9 => waits for conn_0 (row)';
    expect(hung?.reason).toBe(`timed out in execute at line 38 after 6000 ms: ${wait}`);
  });

  test('an interruption stops the running handler, and keeps the results of earlier ones', async () => {
    const interruption = new AbortController();
    const server = new ScriptedServer(() => interruption.abort(new Error('interrupted')));
    const file = write(
      'two.py',
      ['First', 'Second', 'Third']
        .map((name, at) => {
          const work = at === 1 ? 'context.connection.execute_query("SELECT 1")' : 'pass';
          return `class ${name}(PyStateHandler):\n  def execute(self, context):\n    ${work}\n    return PyState.completed()\n`;
        })
        .reduce((all, one) => all + one, 'from test_rig_python import PyState, PyStateHandler\n'),
    );
    const results = await run(file, { server, signal: interruption.signal });
    expect(results.map(({ title, outcome, reason }) => [title, outcome, reason])).toEqual([
      ['First', 'passed', undefined],
      ['Second', 'skipped', 'interrupted'],
    ]);
  });

  test('a file without a handler is rejected, and so is a missing interpreter', async () => {
    await expect(run(write('empty.py', 'x = 1\n'))).rejects.toThrow('empty.py defines no handler: add a subclass');
    await expect(run(verdicts, { python: 'python-of-nowhere' })).rejects.toThrow(
      'python-of-nowhere cannot be started (ENOENT): install Python 3.8 or later',
    );
  });

  test("the plugin imports the harness's module even if its directory has one with the same name", async () => {
    write('own/src/__init__.py', 'here = True\n');
    write('own/src/common/__init__.py', '');
    write('own/src/common/test_rig_python.py', 'raise RuntimeError("not this one")\n');
    const file = write(
      'own/test_own.py',
      [
        'import src',
        'import src.common.test_rig_python as rig',
        'from test_rig_python import PyStateHandler',
        'class Handler(PyStateHandler):',
        '    def execute(self, context):',
        '        assert src.here and issubclass(Handler, rig.PyStateHandler)',
        '        return "completed"',
      ].join('\n'),
    );
    expect(await run(file)).toMatchObject([{ outcome: 'passed', assertions: 2 }]);
  });

  test('handlers run on a recording, and fail on a statement that it lacks', async () => {
    const file = join(import.meta.dirname, 'plugins/transfers.py');
    // Recorded with `python transfers.py --target … --record …` in the file's directory. Session names contain the path
    // as it was given.
    const recorded = readFileSync(join(import.meta.dirname, 'recordings/plugins.jsonl'), 'utf8');
    const recording = parseRecording(recorded.replaceAll('"transfers.py', `"${file}`));
    const context = { host: null, port: null, username: null, password: null, database: 'th_transfers_aaaaaaaa' };
    const results = await run(file, { server: replayServer(recording), context });
    expect(results.map(({ title, outcome, assertions }) => [title, outcome, assertions])).toEqual([
      ['Values', 'passed', 7],
      ['Waiting', 'passed', 3],
      ['LeftLocked', 'passed', 1],
    ]);
    const other = { ...recording, sessions: recording.sessions.map((one) => ({ ...one, answers: [] })) };
    const [values] = await run(file, { server: replayServer(other), context });
    expect(values?.reason).toMatch(/Values\/default: not in the recording: CREATE TABLE account .* \(line 21\)/);
  });

  test('the type stubs match the module', async () => {
    const shapeOf = async (ending: string): Promise<unknown> => {
      const module = join(import.meta.dirname, `../python/src/common/test_rig_python.${ending}`);
      const { stdout } = await promisify(execFile)('python3', [
        join(import.meta.dirname, 'plugins/stub_shape.py'),
        module,
      ]);
      return JSON.parse(stdout);
    };
    expect(await shapeOf('pyi')).toEqual(await shapeOf('py'));
  });

  test('directories are searched, and named files are used regardless of their prefix', async () => {
    const own = join(folder, 'many');
    const files = ['many/b/test_two.py', 'many/test_one.py', 'many/helper.py'].map((name) => write(name, ''));
    write('many/.venv/test_not.py', '');
    const [two, one, helper] = files;
    expect(await findPythonFiles([own, helper ?? ''])).toEqual([
      { path: two, found: true },
      { path: one, found: true },
      { path: helper, found: false },
    ]);
    await expect(findPythonFiles([join(own, 'nowhere')])).rejects.toThrow('nowhere does not exist');
    await expect(findPythonFiles([write('notes.txt', '')])).rejects.toThrow('notes.txt is not a Python file');
  });
});
