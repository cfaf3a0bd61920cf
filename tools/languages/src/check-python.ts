import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outputOf, runTool } from './run-tool.js';
import type { Selection } from './select-files.js';

const own = fileURLToPath(new URL('..', import.meta.url));
const cache = join(own, 'node_modules/.cache');
const isWindows = process.platform === 'win32';

/** Returns the findings of ruff and mypy. Without a file to check, it installs nothing and needs no Python. */
export function checkPython(root: string, { python: files, pythonSources }: Selection): string[] {
  if (files.length === 0) return [];
  const python = installTools();
  const ruff = ['ruff', 'check', '--no-cache', '--quiet', '--config', join(own, 'ruff.toml')];
  const mypy = ['mypy', '--config-file', join(own, 'mypy.ini'), '--cache-dir', join(cache, 'mypy')];
  // One mypy run for each file: scripts in different folders may have the same module name.
  return [[...ruff, ...files], ...pythonSources.map((file) => [...mypy, file])]
    .map((args) => runTool(python, ['-m', ...args], root))
    .flatMap(({ ok, stdout, stderr }) => (ok ? [] : [`${stdout}${stderr}`.trim()]));
}

/** Installs the pinned tools into a virtual environment unless they are there, and returns its interpreter. */
function installTools(): string {
  const environment = join(cache, 'python');
  const python = join(environment, isWindows ? 'Scripts/python.exe' : 'bin/python');
  const stamp = join(environment, 'installed.txt');
  const requirements = readFileSync(join(own, 'requirements.txt'), 'utf8');
  if (existsSync(python) && existsSync(stamp) && readFileSync(stamp, 'utf8') === requirements) return python;
  outputOf(isWindows ? 'python' : 'python3', ['-m', 'venv', '--clear', environment], own);
  const flags = ['--quiet', '--disable-pip-version-check', '--no-compile'];
  outputOf(python, ['-m', 'pip', 'install', ...flags, '-r', 'requirements.txt'], own);
  writeFileSync(stamp, requirements);
  return python;
}
