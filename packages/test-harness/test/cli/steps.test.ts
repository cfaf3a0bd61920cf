import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { startImportServer } from '@tikv-client/tidb-import-mock';
import { expect, onTestFinished, test, vi } from 'vitest';
import { commands } from '../../src/cli/commands/commands.js';
import { describeLoginError } from '../../src/cli/execute/log-in.js';
import { parseCommandLine } from '../../src/cli/parse/parse-command-line.js';
import { runHarness } from '../../src/cli/run-harness.js';
import { programInFolder } from './program.js';
import { testModule } from './test-module.js';

const { call, folder, write } = programInFolder();

test('an invalid built-in flag is reported before a test module is imported', async () => {
  const marker = join(folder, 'imported');
  const mark = `import { writeFileSync } from 'node:fs';\nwriteFileSync(${JSON.stringify(marker)}, '');\n`;
  write('marks.mjs', `${mark}${testModule('own-1')}`);
  expect(await call('run @marks.mjs --least 2 --workers 0')).toEqual({
    code: 2,
    lines: ['--workers: must be an integer from 1 to 256, got "0"'],
  });
  expect(existsSync(marker)).toBe(false);
  expect(await call('list @marks.mjs')).toMatchObject({ code: 0 });
  expect(existsSync(marker)).toBe(true);
});

test.each([
  ['--speed 9', "error: unknown option '--speed'"],
  ['--workers 0', '--workers: '],
  ['--shard 3/2', '--shard: '],
  ['--interleavings 2 --write-answers', '--write-answers: cannot be combined with --interleavings'],
])('%s is reported before a schedule is read', async (flags, message) => {
  expect((await call(`run @absent.txt --port CLOSED ${flags}`)).lines[0]).toContain(message);
});

test('the help of run lists the flags of a test module', async () => {
  write('own.mjs', testModule('own-1'));
  expect((await call('run @own.mjs --help')).lines[0]).toMatch(/Flags of test modules:\n +--least/);
});

test.each(commands.map(({ name }) => name))(
  'the help of %s has examples, and no section for the flags of test modules',
  async (name) => {
    const { code, lines } = await call(`${name} --help`);
    expect([code, lines[0]]).toEqual([0, expect.stringContaining('Examples:')]);
    expect(lines[0]).not.toContain('Flags of test modules');
  },
);

test('the version, no command, and an unknown command', async () => {
  const options = { environment: {}, version: '1.2.3' };
  expect(await parseCommandLine(['--version'], commands, options)).toEqual({ kind: 'help', text: '1.2.3' });
  await expect(parseCommandLine([], commands, options)).rejects.toThrow('Usage: tikv-harness');
  await expect(parseCommandLine(['test'], commands, options)).rejects.toThrow("unknown command 'test'");
});

test('the demo prints, logs and writes its results as the other commands do', async () => {
  const flags = '--workloads A --mode raw --records 20 --operations 50 --faults none';
  const { code, lines } = await call(`demo ${flags} --json @d.json --report @d.html --log-file @d.log`);
  expect(code).toBe(0);
  expect(lines[0]).toContain('Running 1 workload on an embedded TiKV cluster');
  expect(lines.slice(-3)).toEqual([
    expect.stringContaining('OK: all invariants held'),
    `json: ${join(folder, 'd.json')}`,
    `report: ${join(folder, 'd.html')}`,
  ]);
  expect(readFileSync(join(folder, 'd.1.log'), 'utf8')).toContain('"message":"promise"');
});

test('the demo shows its progress on standard output, and keeps the default report name that scripts rely on', async () => {
  const [stdout, progress] = [new PassThrough(), new PassThrough()];
  const lines: string[] = [];
  const io = {
    print: (line: string) => void lines.push(line),
    printStatus: () => undefined,
    stdout: stdout as unknown as NodeJS.WriteStream,
    progress: progress as unknown as NodeJS.WriteStream,
    environment: {},
    signal: new AbortController().signal,
    interactive: false,
  };
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  onTestFinished(() => cwd.mockRestore());
  await runHarness('demo --workloads A --mode raw --records 20 --operations 50 --faults none'.split(' '), io);
  expect([String(stdout.read()), progress.read()]).toEqual([expect.stringContaining('raw A'), null]);
  expect(lines.at(-1)).toContain(`report: ${join(folder, 'reports', 'main-job-')}`);
});

test("the value of a module's flag may look like a built-in flag", async () => {
  const settings = "{ 'plugin.own.args': { flag: '--client-args <text>', about: '', schema } }";
  const schema = 'const schema = { safeParse: (data) => ({ success: true, data }) };';
  write('args.mjs', `${schema}\nexport const settings = ${settings};\nexport const tests = () => [];\n`);
  const args = ['run', join(folder, 'args.mjs'), '--client-args', '--port=none'];
  expect(await parseCommandLine(args, commands, { environment: {}, version: '' })).toMatchObject({
    config: { values: { 'plugin.own.args': '--port=none' } },
  });
});

test('results are written even if the recording cannot be saved, and the error is not swallowed', async () => {
  const gone = JSON.stringify(join(folder, 'gone'));
  const run = `async run(t) { rmSync(${gone}, { recursive: true }); t.expect.equal(1, 1); }`;
  const definition = `{ id: 'own', suite: 'own', title: 'own', tags: [], needs: [], ${run} }`;
  write('removes.mjs', `import { rmSync } from 'node:fs';\nexport const own = ${definition};\n`);
  const server = await startImportServer();
  onTestFinished(() => server.close());
  await expect(
    call('run @removes.mjs --record @gone/r.jsonl --json @kept.json', { TIDB_URL: server.url }),
  ).rejects.toThrow('ENOENT');
  expect(JSON.parse(readFileSync(join(folder, 'kept.json'), 'utf8'))).toMatchObject({
    ok: false,
    failure: expect.stringContaining('ENOENT'),
    counts: { passed: 1 },
  });
});

test('an unknown host gets advice', () => {
  const target = { options: { host: 'db', port: 4000 }, isExplicit: true };
  expect(describeLoginError({ errno: 2005, serverMessage: '' }, target)).toBe(
    'cannot resolve the host db: check --target or --host',
  );
});
