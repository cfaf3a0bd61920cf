import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { needProgram } from '../../vitest/need-program.js';
import { runTier } from './command.js';
import type { Part } from './part.js';

let root = '';

beforeEach(() => {
  needProgram('git');
  root = mkdtempSync(join(tmpdir(), 'ci-'));
  execFileSync('git', ['init', '--quiet'], { cwd: root, env: { PATH: process.env['PATH'] } });
  write('.gitignore', 'reports\n.turbo\n');
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function write(file: string, content: string | object): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), typeof content === 'string' ? content : JSON.stringify(content));
}

function part(name: string, command = 'true', more: Partial<Part> = {}): Part {
  return { name, command: `${command}; code=$?; echo ${name} >> reports/ran; exit $code`, ...more };
}

const counting = (line: string): string => `echo '${line}' > "$CLOSING_LINE_FILE"`;
const skipping = part('skips', counting('0 passed, 0 failed, 3 skipped'));

async function run(parts: readonly Part[], { args = [] as string[], isStrict = false, env = {} } = {}) {
  write('reports/ran', '');
  const lines: string[] = [];
  const totals = await runTier({ parts, isStrict }, args, {
    root,
    env: { PATH: process.env['PATH'], ...env },
    print: (line) => lines.push(line),
  });
  const ran = readFileSync(join(root, 'reports/ran'), 'utf8').split('\n').slice(0, -1);
  return { totals, ran, verdicts: lines.filter((line) => /^(FAILED|WAIVED)/.test(line)) };
}

test('a run continues after a failure and lists every failure, and a rerun skips what has passed', async () => {
  const parts = [
    part('exits', 'false'),
    part('counts', counting('5 passed, 0 failed, 2 skipped')),
    part('exits-after-passes', `${counting('4 passed, 0 failed, 0 skipped')}; false`),
    part('reports-failures', counting('0 passed, 2 failed, 0 skipped')),
    { name: 'killed', command: 'kill -9 $$' },
    part('silent'),
  ];
  const totals = { passed: 10, failed: 5, skipped: 2 };
  const verdicts = ['exits', 'exits-after-passes', 'reports-failures', 'killed'].map((name) => `FAILED ${name}`);
  const ran = ['exits', 'counts', 'exits-after-passes', 'reports-failures', 'silent'];
  expect(await run(parts)).toEqual({ totals, verdicts, ran });
  expect(await run(parts)).toEqual({ totals, verdicts, ran: ['exits', 'exits-after-passes', 'reports-failures'] });
});

test('a part runs again after a change to its files, its server, its command or a setting', async () => {
  const parts = [part('all'), part('code', 'true', { ignores: /\.md$/, probes: ['cat reports/version'] })];
  await run(parts);
  write('page.md', 'new');
  expect((await run(parts)).ran).toEqual(['all']);
  write('reports/version', '2');
  expect((await run(parts)).ran).toEqual(['code']);
  write('a.ts', 'new');
  expect((await run(parts)).ran).toEqual(['all', 'code']);
  expect((await run(parts, { env: { PEERS_CASES: 'one' } })).ran).toEqual(['all', 'code']);
  expect((await run([part('all', ':')])).ran).toEqual(['all']);
});

test("a change in a base package runs its dependents' parts again, and no others", async () => {
  write('package.json', { name: 'root', packageManager: 'npm@10.0.0', workspaces: ['packages/*'] });
  write('package-lock.json', { lockfileVersion: 3, packages: {} });
  write('turbo.json', { tasks: { 'test-inputs': { dependsOn: ['^test-inputs'] } } });
  write('packages/base/package.json', { name: 'base', version: '1.0.0' });
  write('packages/user/package.json', { name: 'user', dependencies: { base: '*' } });
  write('packages/other/package.json', { name: 'other' });
  const parts = ['user', 'other'].map((name) => part(name, 'true', { ignores: /^packages\//, packages: [name] }));
  await run(parts);
  write('packages/base/index.ts', 'new');
  expect((await run(parts)).ran).toEqual(['user']);
});

test('a skip is never cached, and fails only a strict run', async () => {
  expect(await run([skipping])).toEqual({ ran: ['skips'], verdicts: [], totals: { passed: 0, failed: 0, skipped: 3 } });
  expect(await run([skipping], { isStrict: true })).toMatchObject({
    ran: ['skips'],
    verdicts: [expect.stringContaining('FAILED skips: it was skipped')],
    totals: { failed: 1 },
  });
});

test('a waived part does not run, is listed with the reason, and is not cached', async () => {
  expect(await run([skipping, part('other')], { isStrict: true, args: ['--waive', 'sk*=no server'] })).toEqual({
    ran: ['other'],
    verdicts: ['WAIVED skips: no server'],
    totals: { passed: 1, failed: 0, skipped: 1 },
  });
  expect((await run([skipping], { isStrict: true })).totals?.failed).toBe(1);
});

test('names select parts, and an unknown name or a waiver without a reason is rejected', async () => {
  const parts = [part('a'), part('ab'), part('b')];
  expect((await run(parts, { args: ['b', 'a'] })).ran).toEqual(['a', 'b']);
  await expect(run(parts, { args: ['c'] })).rejects.toThrow('unknown part "c"');
  await expect(run(parts, { args: ['--waive', 'c=why'] })).rejects.toThrow('unknown part "c"');
  await expect(run(parts, { args: ['--waive', 'a'] })).rejects.toThrow('NAME=REASON');
});

test('lanes run concurrently, and a part without a lane waits for all of them', async () => {
  const parts = [
    part('waits', 'until grep -q second reports/ran; do sleep 0.1; done', { lane: 'a' }),
    part('first', 'true', { lane: 'b' }),
    part('second', 'true', { lane: 'b' }),
    part('alone'),
    part('later', 'true', { lane: 'b' }),
  ];
  expect((await run(parts)).ran).toEqual(['first', 'second', 'waits', 'alone', 'later']);
});

test('parts of different stages stay apart when the part between them is not selected', async () => {
  const parts = [part('build', 'sleep 0.3', { lane: 'a' }), part('alone'), part('use', 'true', { lane: 'b' })];
  expect((await run(parts, { args: ['build', 'use'] })).ran).toEqual(['build', 'use']);
});
