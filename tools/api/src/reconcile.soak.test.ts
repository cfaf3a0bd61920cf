import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { needProgram } from '../../vitest/need-program.js';
import { formatList } from './name-list.js';
import type { Row } from './name-list.js';
import { packageReports } from './package-reports.js';
import { reconcile } from './reconcile.js';
import type { Report } from './reconcile.js';

let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'api-test-'))));
afterEach(() => rmSync(root, { recursive: true }));

const check = (reports: Report[]): string[] => reconcile(join(root, 'api'), reports, { write: false });
const update = (reports: Report[]): string[] => reconcile(join(root, 'api'), reports, { write: true });
const removals = (problems: string[]): string[] => problems.flatMap((line) => /^removed: (.*)/.exec(line)?.[1] ?? []);
const flags = (...rows: Row[]): Report[] => [{ file: 'flags.txt', text: formatList('Flags', rows) }];

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

test('an addition fails the check until the reports are updated', () => {
  update(flags(['--mode', ['raw']]));
  const extended = flags(['--mode', ['raw', 'txn']], ['--seed']);
  expect(check(extended)).toEqual(['api/flags.txt is stale: run npm run api']);
  expect(update(extended)).toEqual([]);
  expect(check(extended)).toEqual([]);
});

test('a removal fails the update, which writes nothing, and still fails the check', () => {
  const before = flags(['--mode', ['raw', 'txn']], ['--seed']);
  update(before);
  const after = flags(['--mode', ['raw']], ['--new']);
  expect(removals(update(after))).toEqual(['--mode: txn', '--seed']);
  expect(removals(check(after))).toEqual(['--mode: txn', '--seed']);
  expect(readFileSync(join(root, 'api/flags.txt'), 'utf8')).toBe(before[0]!.text);
});

test('a removal is accepted only with a reason', () => {
  update(flags(['--mode'], ['--seed']));
  write('api/removed.json', '{ "--seed": " " }');
  expect(removals(update(flags(['--mode'])))).toEqual(['--seed']);
  write('api/removed.json', '{ "--seed": "Never released." }');
  expect(update(flags(['--mode']))).toEqual([]);
  expect(check(flags(['--mode']))).toEqual([]);
});

test('deleting a committed report does not hide a removal', () => {
  needProgram('git');
  update(flags(['--mode'], ['--seed']));
  const settings = ['user.name=test', 'user.email=test@localhost', 'commit.gpgsign=false'].flatMap((one) => [
    '-c',
    one,
  ]);
  for (const args of [
    ['init', '-q'],
    ['add', '.'],
    [...settings, 'commit', '-qm', 'Add reports'],
  ]) {
    execFileSync('git', args, { cwd: root });
  }
  rmSync(join(root, 'api'), { recursive: true });
  expect(removals(update(flags(['--mode'])))).toEqual(['--seed']);
});

test('removals from a built package are found through its reports', async () => {
  const build = (module: string, manifest: object, declarations: string, script: string): Promise<Report[]> => {
    const target = { import: { types: './dist/index.d.ts', default: `./dist/${module}.js` } };
    write('package.json', '{ "name": "root" }');
    write(
      'packages/a/package.json',
      JSON.stringify({ name: 'a', type: 'module', exports: { '.': target }, ...manifest }),
    );
    write('packages/a/dist/index.d.ts', `${declarations}\nexport {};\n`);
    write(`packages/a/dist/${module}.js`, script);
    return packageReports(root);
  };
  const declarations = (options: string, codes: string): string => `
    interface Options { ${options} }
    export declare function open(options: Options): void;
    export declare class Failure extends Error { readonly code: ${codes} }`;
  const before = await build(
    'before',
    { bin: { program: './main.js' } },
    declarations('host: string; port: number', "'LOST' | 'BUSY'"),
    'export function open() {}\nexport class Failure extends Error {}',
  );
  expect(update(before)).toEqual([]);
  expect(removals(update(before.filter(({ entry }) => entry === undefined)))).toEqual(['a.api.txt']);
  const after = await build('after', {}, declarations('host: string', "'LOST'"), 'export function open() {}');
  expect(removals(update(after)).toSorted()).toEqual([
    'a Failure',
    'a Failure BUSY',
    'a Failure.code = BUSY',
    'a bin program',
    'a open(argument 1).port',
  ]);
});
