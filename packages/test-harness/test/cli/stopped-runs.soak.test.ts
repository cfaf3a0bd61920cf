import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { CliIo } from '../../src/cli/io.js';
import { runHarness } from '../../src/cli/run-harness.js';
import { startImportServer } from '../../src/index.js';
import { sampleResult } from '../sample-result.js';
import { programInFolder } from './program.js';

const { folder, write, call } = programInFolder();
const program =
  process.env['TEST_BUILT_PACKAGES'] === '1'
    ? [join(import.meta.dirname, '../../dist/cli/main.js')]
    : ['--conditions=source', '--import', 'tsx', join(import.meta.dirname, '../../src/cli/main.ts')];
const cause = 'unexpected error: out of nowhere';
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const headerOf = (name: string): string => /<header.*<\/header>/s.exec(read(name))?.[0] ?? '';
const outputs = (name: string): string[] => [
  '--json',
  join(folder, `${name}.json`),
  '--report',
  join(folder, `${name}.html`),
];
const junit = (name: string): string[] => ['--junit', join(folder, `${name}.xml`)];

/** The source of a test that passes an assertion, and then runs `body`. */
const one = (id: string, body = ''): string =>
  `{ id: '${id}', suite: 'mine', title: '${id}', tags: [], needs: [], async run(t) { t.expect.equal(1, 1, 'one'); ${body} } }`;

/** Runs a module of two tests in a process. The first test passes, and the second has this body. */
async function runTests(name: string, top: string, body: string): Promise<{ code: unknown; printed: string }> {
  await using server = await startImportServer();
  write(`${name}.mjs`, `${top}\nexport default [${one('first')}, ${one('second', body)}];`);
  const flags = ['--target', server.url, '--workers', '1', ...outputs(name), ...junit(name)];
  const child = spawn(process.execPath, [...program, 'run', join(folder, `${name}.mjs`), ...flags]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const [printed, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
  return { code, printed };
}

function expectFailedTests(name: string): void {
  expect(JSON.parse(read(`${name}.json`))).toMatchObject({ ok: false, interrupted: false, failure: cause });
  expect(headerOf(`${name}.html`)).toMatch(new RegExp(`class="failed".*<h1>FAILED.*${cause}`, 's'));
  expect(read(`${name}.xml`)).toContain(`<error message="${cause}" type="error"/>`);
}

const thrower = "() => { throw new Error('out of nowhere'); }";

test.each([
  // The callback has the module's async context, so the error does not belong to a test.
  [
    'during',
    `let raise; new Promise((resolve) => { raise = resolve; }).then(${thrower});`,
    'raise(); await new Promise(() => {});',
  ],
  ['after', `process.once('beforeExit', ${thrower});`, ''],
])('an uncaught error %s a test run fails it in every report, with the cause', async (name, top, body) => {
  const { code, printed } = await runTests(name, top, body);
  expect(code).toBe(1);
  expect(printed).toMatch(new RegExp(`stopped: ${cause}\n\n.*\nFAILED: 2 found.*\nrerun`));
  expectFailedTests(name);
  expect(JSON.parse(read(`${name}.json`))).toMatchObject({ counts: { failed: 0 } });

  const again = await call(`report @${name}.json`);
  expect([again.code, again.lines.join('\n')]).toEqual([1, expect.stringContaining(cause)]);
  const compared = await call(`compare @${name}.json @${name}.json --report @compared.html`);
  expect([compared.code, compared.lines.join('\n')]).toEqual([1, expect.stringContaining(cause)]);
  expect(headerOf('compared.html')).toContain('class="failed"');
});

test('an interrupted test run passes in no report', async () => {
  const { code } = await runTests('signal', '', "process.kill(process.pid, 'SIGINT'); await new Promise(() => {});");
  expect(code).toBe(130);
  const run: unknown = JSON.parse(read('signal.json'));
  expect(run).toMatchObject({ ok: false, interrupted: true, counts: { passed: 1, failed: 0 } });
  expect(run).not.toHaveProperty('failure');
  expect(headerOf('signal.html')).toMatch(/class="failed".*<h1>INTERRUPTED/s);
  expect(read('signal.xml')).toContain('type="interrupted"');
});

function runInProcess(args: readonly string[], io: Partial<CliIo>): Promise<number> {
  const { signal } = new AbortController();
  return runHarness(args, { print() {}, printStatus() {}, environment: {}, signal, interactive: false, ...io });
}

/** Returns a `print` that throws for the first line that matches. */
function throwingOnce(pattern: RegExp): CliIo['print'] {
  let hasThrown = false;
  return (line) => {
    if (hasThrown || !pattern.test(line)) return;
    hasThrown = true;
    throw new Error('out of nowhere');
  };
}

test('an error that a test run throws is reported with the tests that had finished', async () => {
  await using server = await startImportServer();
  write('passes.mjs', `export default [${one('first')}];`);
  const args = ['run', join(folder, 'passes.mjs'), '--target', server.url, '--verbose'];
  const ended = runInProcess([...args, ...outputs('thrown'), ...junit('thrown')], { print: throwingOnce(/^ok/) });
  await expect(ended).rejects.toThrow('out of nowhere');
  expectFailedTests('thrown');
  expect(JSON.parse(read('thrown.json'))).toMatchObject({ counts: { passed: 1 } });
});

const demo = (name: string): string[] => ['demo', '--workloads', 'c', '--operations', '10', ...outputs(name)];

function expectFailedDemo(name: string): void {
  expect(JSON.parse(read(`${name}.json`))).toMatchObject({ ok: false, interrupted: false, failure: cause });
  expect(headerOf(`${name}.html`)).toMatch(new RegExp(`class="violated".*<h1>FAILED: ${cause}`, 's'));
}

test('an uncaught error fails the demo in every report, with the cause', async () => {
  const signal = AbortSignal.abort(new Error('out of nowhere'));
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await runInProcess(demo('uncaught'), { signal, uncaught: signal, print })).toBe(1);
  expect(lines.join('\n')).toContain(`FAILED: ${cause}`);
  expectFailedDemo('uncaught');
});

test('an error before the first workload replaces the reports of an earlier run', async () => {
  write('early.json', JSON.stringify(sampleResult()));
  await expect(runInProcess(demo('early'), { print: throwingOnce(/./) })).rejects.toThrow('out of nowhere');
  expectFailedDemo('early');
});

test('an interrupted demo is not ok', async () => {
  expect(await runInProcess(demo('stopped'), { signal: AbortSignal.abort() })).toBe(130);
  expect(JSON.parse(read('stopped.json'))).toMatchObject({ ok: false, interrupted: true });
});

test.each([
  ['demo', 'violated'],
  ['tests', 'failed'],
])('an interrupted result that an earlier release stored as ok is not shown as passed: %s', async (name, style) => {
  const stored = readFileSync(join(import.meta.dirname, `../stored/written-by-6db4c0f5/${name}.json`), 'utf8');
  write('old.json', JSON.stringify({ ...(JSON.parse(stored) as object), ok: true, interrupted: true }));
  expect((await call('report @old.json --report @old.html')).code).toBe(130);
  expect(headerOf('old.html')).toContain(`class="${style}"`);
});
