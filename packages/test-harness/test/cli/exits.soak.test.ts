import { spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { openSqlServer, startImportServer } from '../../src/index.js';
import { programInFolder } from './program.js';

const { folder, write } = programInFolder();
const program =
  process.env['TEST_BUILT_PACKAGES'] === '1'
    ? [join(import.meta.dirname, '../../dist/cli/main.js')]
    : ['--conditions=source', '--import', 'tsx', join(import.meta.dirname, '../../src/cli/main.ts')];

function run(url: string, file: string, ...flags: string[]): ChildProcessWithoutNullStreams {
  const child = spawn(process.execPath, [...program, 'run', join(folder, file), '--target', url, ...flags]);
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

/** A module whose test prints the name of its schema and then waits forever. */
const endless = (top = ''): string => `${top}
export default [{ id: 'endless', suite: 'mine', title: 'waits', tags: [], needs: [], run(t) {
  process.stdout.write('in ' + t.schema + '\\n');
  return new Promise(() => {});
} }];`;

async function schemaOf({ stdout }: ChildProcessWithoutNullStreams): Promise<string> {
  for await (const line of createInterface(stdout)) if (line.startsWith('in ')) return line.slice(3);
  throw new Error('the test did not start');
}

async function exists(url: string, schema: string): Promise<boolean> {
  await using server = await openSqlServer(url);
  await using connection = await server.connect();
  return await connection.query(`USE ${schema}`).then(
    () => true,
    () => false,
  );
}

test('a failing run whose output is closed writes its report and exits with 1', async () => {
  await using server = await startImportServer();
  write('wrong.txt', 'A: SELECT 1 => 2\n');
  const child = run(server.url, 'wrong.txt', '--json', join(folder, 'wrong.json'));
  child.stdout.destroy();
  child.stderr.destroy();
  expect(await once(child, 'exit')).toEqual([1, null]);
  expect(JSON.parse(readFileSync(join(folder, 'wrong.json'), 'utf8'))).toMatchObject({ counts: { failed: 1 } });
});

test('a terminal that hangs up leaves no schema behind', async () => {
  await using server = await startImportServer();
  write('hangup.mjs', endless());
  const child = run(server.url, 'hangup.mjs');
  const schema = await schemaOf(child);
  expect(await exists(server.url, schema)).toBe(true);
  child.stdout.destroy();
  child.stderr.destroy();
  child.kill('SIGHUP');
  child.kill('SIGHUP');
  expect(await once(child, 'exit')).toEqual([130, null]);
  expect(await exists(server.url, schema)).toBe(false);
});

test('an uncaught error outside any test leaves no schema behind', async () => {
  await using server = await startImportServer();
  write('stray.mjs', endless("process.stdin.on('data', () => { throw new Error('out of nowhere'); });"));
  const child = run(server.url, 'stray.mjs');
  const errors = text(child.stderr);
  const schema = await schemaOf(child);
  child.stdin.write('now');
  expect(await once(child, 'exit')).toEqual([1, null]);
  expect(await errors).toContain('unexpected error: out of nowhere');
  expect(await exists(server.url, schema)).toBe(false);
});
