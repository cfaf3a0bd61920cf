import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { needProgram } from '../../../../tools/vitest/need-program.js';
import { formatRecording, parseRecording, recordServer, replayServer, startImportServer } from '../../src/index.js';
import type { SqlServer } from '../../src/index.js';
import { programInFolder } from './program.js';

const { call, folder, write, statusLines } = programInFolder();

const outputFlags = (name: string): string =>
  `-v --show-sql --json @${name}.json --junit @${name}.xml --report @${name}.html --record @${name}.jsonl --log-file @${name}.log --log-level debug`;

/** The terminal's text, and that of the five files that `outputFlags` names. */
function outputs(name: string, lines: readonly string[]): string[] {
  const files = readdirSync(folder).filter((file) => file.startsWith(`${name}.`));
  expect(files).toHaveLength(5);
  return [[...lines, ...statusLines].join('\n'), ...files.map((file) => readFileSync(join(folder, file), 'utf8'))];
}

test('a password in a statement reaches no output, and its recording still replays', async () => {
  write(
    'account.mjs',
    `export const one = { id: 'account', suite: 'own', title: 'fails', tags: [], needs: [], run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query("CREATE USER ida IDENTIFIED BY 'Sesame-1'");
    } };`,
  );
  await using server = await startImportServer();
  const { code, lines } = await call(`run @account.mjs ${outputFlags('statement')}`, { TIDB_URL: server.url });
  expect(code).toBe(1);
  for (const text of outputs('statement', lines)) {
    expect(text).toContain("IDENTIFIED BY '***'");
    expect(text).not.toContain('Sesame');
  }
  const replayed = await call('run @account.mjs --target replay:@statement.jsonl');
  expect(replayed.lines).toContainEqual(expect.stringMatching(/A: CREATE USER .* => error 1105/));
});

test('a password from a file is masked wherever a plugin prints or sends it', async () => {
  needProgram('python3');
  write('password', '\ufeffSesame\\2\r\n');
  write(
    'chatty.py',
    `from test_rig_python import PyStateHandler
class Chatty(PyStateHandler):
    def execute(self, context):
        print("it is", context.password, repr(context.password))
        context.connection.execute_query("SET @a = '%s'" % context.password)
        assert False, context.password
`,
  );
  await using server = await startImportServer();
  const { lines } = await call(`python @chatty.py --password-file @password ${outputFlags('plugin')}`, {
    TIDB_URL: server.url,
  });
  expect(lines.join('\n')).toContain("it is *** '***'");
  for (const text of outputs('plugin', lines)) expect(text).not.toContain('Sesame');
});

test.each(['Sesame-3', "Sesame'4", 'counter'])('the password %s in --prepare reaches no output', async (password) => {
  const name = `prepare${password.at(-1)}`;
  write('password', password);
  await using server = await startImportServer();
  const { lines } = await call(
    `workload counter --operations 5 --clients 1 --prepare FLUSH/*<${password}>*/ --password-file @password --json @${name}.json --report @${name}.html --log-file @${name}.log --log-level debug`,
    { TIDB_URL: server.url },
  );
  const files = readdirSync(folder).filter((file) => file.startsWith(`${name}.`));
  expect(files).toHaveLength(3);
  for (const text of [lines.join('\n'), ...files.map((file) => readFileSync(join(folder, file), 'utf8'))]) {
    expect(text).toContain('tikv-harness workload counter');
    expect(text).toMatch(/FLUSH\/\*(?:<|&lt;)\*{3}/);
    expect(text).not.toMatch(/Sesame|(?:<|&lt;)counter/);
  }
});

test.each([
  'mysql://root:Sesame/1@127.0.0.1:1',
  'mysql://root:1/Sesame@127.0.0.1:1',
  'mysql://root:Sesame%@127.0.0.1:1',
  'mysql://root:Sesame',
  'msql://root:a@Sesame@127.0.0.1:1',
  'root:Sesame@127.0.0.1:1',
  'etcd://root:Sesame',
])('the invalid target %s is rejected, and its password is not printed', async (url) => {
  const environment = { TIDB_URL: url };
  const ran = await call('run txn', environment);
  expect(ran).toEqual({ code: 2, lines: [expect.stringMatching(/^--target: /)] });
  const printed = await call('config print', environment);
  const generated = await call('config generate', environment);
  expect(JSON.stringify([ran, printed, generated])).not.toContain('Sesame');
});

test('a URL in place of the host is rejected, and its password is not printed', async () => {
  expect(await call('run txn', { TIDB_HOST: 'mysql://root:Sesame@127.0.0.1:1' })).toEqual({
    code: 2,
    lines: [expect.stringMatching(/^--host: (?!.*Sesame)/)],
  });
});

test('replay returns the secrets that its own statements supply, and the recording has none', async () => {
  const stored = ['mysql://app:hunter@db/x', 'Ledger-9', 'Ledger-97'];
  const scripted = new ScriptedServer((statement) =>
    statement === 'TABLE t' ? { columns: ['c'], rows: stored.map((c) => ({ c })) } : undefined,
  );
  const use = async (server: SqlServer): Promise<unknown[]> => {
    const connection = await server.connect({ name: 'A' });
    await connection.query("CREATE USER clerk IDENTIFIED BY 'Ledger-9'");
    await connection.query('INSERT INTO t VALUES (?)', { parameters: [stored[0]!] });
    return (await connection.query('TABLE t')).rows.map(({ c }) => c);
  };
  const recorded = recordServer(scripted);
  await use(recorded.server);
  const text = formatRecording(recorded.recording());
  expect(text).not.toMatch(/hunter|Ledger/);
  expect(await use(replayServer(parseRecording(text)))).toEqual(stored);
});

test('a recording masks parameters and hashes, and keeps different hashes different', async () => {
  const hashes = ['*AAAA', '*AAAA', '*BBBB'];
  const scripted = new ScriptedServer((statement) =>
    statement.startsWith('SHOW')
      ? { columns: ['c'], rows: [{ c: `CREATE USER ida IDENTIFIED BY PASSWORD '${hashes.shift()}'` }] }
      : undefined,
  );
  const use = async (server: SqlServer, name = 'ida'): Promise<number> => {
    const connection = await server.connect({ name: 'A' });
    await connection.query('ALTER USER ? IDENTIFIED BY ?', { parameters: [name, 'sesame'] });
    const shown = new Set<unknown>();
    for (let count = 0; count < 3; count++) shown.add((await connection.query('SHOW CREATE USER ida')).rows[0]!['c']);
    return shown.size;
  };
  const recorded = recordServer(scripted);
  expect(await use(recorded.server)).toBe(2);
  const text = formatRecording(recorded.recording());
  expect(text).not.toMatch(/sesame|AAAA|BBBB/);
  expect(await use(replayServer(parseRecording(text)))).toBe(2);
  await expect(use(replayServer(parseRecording(text)), 'max')).rejects.toThrow('not in the recording');
});
