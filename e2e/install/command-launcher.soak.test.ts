import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

/** Node 20 has no compile cache, so this stands in for it, and prints the directory. */
const fakeCache = `require('node:module').enableCompileCache = (directory) => console.log(directory);`;

let folder: string;
let home: string;

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'command-launcher-')));
  home = makeDirectory('home', 0o755);
  copyFileSync(new URL('../../tools/build/command-launcher.mjs', import.meta.url), join(folder, 'main.js'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'program.js'), `console.log('program');`);
});
afterEach(() => rmSync(folder, { recursive: true }));

function makeDirectory(path: string, mode: number): string {
  mkdirSync(join(folder, path), { recursive: true, mode: 0o700 });
  chmodSync(join(folder, path), mode);
  return join(folder, path);
}

/** Returns the lines that the launcher and its program print. */
function launch(environment: Readonly<Record<string, string>> = {}, preload = fakeCache): string[] {
  writeFileSync(join(folder, 'preload.cjs'), preload);
  const options = { cwd: folder, env: { HOME: home, ...environment }, encoding: 'utf8', stdio: 'pipe' } as const;
  return execFileSync(process.execPath, ['--require=./preload.cjs', 'main.js'], options).trim().split('\n');
}

test('enables the compile cache in a private directory before it loads the program', () => {
  const cache = join(home, '.cache/tikv-toolkit/compile');
  expect(launch()).toEqual([cache, 'program']);
  expect(statSync(cache).mode & 0o777).toBe(0o700);
  expect(launch()).toEqual([cache, 'program']);
});

test('follows XDG_CACHE_HOME, also into a shared directory with the sticky bit', () => {
  const shared = makeDirectory('shared', 0o1777);
  expect(launch({ XDG_CACHE_HOME: shared })).toEqual([join(shared, 'tikv-toolkit/compile'), 'program']);
});

test.each([
  ['.', 0o777],
  ['home', 0o775],
  ['home/.cache', 0o757],
  ['home/.cache/tikv-toolkit', 0o777],
  ['home/.cache/tikv-toolkit/compile', 0o1777],
  ['home/.cache/tikv-toolkit/compile', 0o755],
])('uses no cache if the mode of %s lets other users change it', (path, mode) => {
  makeDirectory(path, mode);
  expect(launch()).toEqual(['program']);
});

test('checks the ancestors of the target of a symbolic link', () => {
  makeDirectory('shared', 0o777);
  const link = join(makeDirectory('home/.cache/tikv-toolkit', 0o700), 'compile');
  symlinkSync(makeDirectory('shared/mine', 0o700), link);
  expect(launch()).toEqual(['program']);
});

test("creates nothing in another user's home directory", () => {
  // Only root can give a directory away. Any other user pretends to have a different ID.
  if (statSync(home).uid === 0) chownSync(home, 1000, 1000);
  expect(launch({}, `${fakeCache} process.geteuid = () => ${statSync(home).uid + 1};`)).toEqual(['program']);
  expect(readdirSync(home)).toEqual([]);
});

test('fails if the program cannot be loaded, even if unhandled rejections only warn', () => {
  writeFileSync(join(folder, 'program.js'), `import 'missing-dependency';`);
  expect(() => launch({ NODE_OPTIONS: '--unhandled-rejections=warn' })).toThrow('missing-dependency');
});

test('runs the program if the directory cannot be created', () => {
  expect(launch({ HOME: join(folder, 'missing') })).toEqual(['program']);
  writeFileSync(join(home, '.cache'), '');
  expect(launch()).toEqual(['program']);
});

test.each([
  ['Node has no compile cache', {}, `require('node:module').enableCompileCache = undefined;`],
  ['NODE_DISABLE_COMPILE_CACHE is set', { NODE_DISABLE_COMPILE_CACHE: '1' }, fakeCache],
  ['NODE_COMPILE_CACHE is set', { NODE_COMPILE_CACHE: 'chosen' }, fakeCache],
  ['XDG_CACHE_HOME is relative', { XDG_CACHE_HOME: 'home/cache' }, fakeCache],
])('creates no directory if %s', (_, environment, preload) => {
  expect(launch(environment, preload)).toEqual(['program']);
  expect(readdirSync(home)).toEqual([]);
});
