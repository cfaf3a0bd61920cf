// Command lines that start without a shell on every platform. On Windows, `npm`, `npx` and the files in
// `node_modules/.bin` are batch files, which Node does not spawn, so these functions name the scripts behind them.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of the repository. */
export const root = join(dirname(fileURLToPath(import.meta.url)), '..');

export function readManifest(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

export function node(...args) {
  return [process.execPath, ...args];
}

/** Runs a TypeScript program that reads the workspace's packages from their sources. */
export function typeScript(...args) {
  return node('--conditions=source', '--import', 'tsx', ...args);
}

export function npm(...args) {
  return npmProgram('npm', args);
}

export function npx(...args) {
  return npmProgram('npx', args);
}

/** The version of pnpm that the workspace pins. */
export function pnpm(...args) {
  return npx('--yes', readManifest(root).packageManager, ...args);
}

/** Runs `program` of the package `name`, which is installed in the workspace. */
export function installedProgram(name, program, ...args) {
  const folder = join(root, 'node_modules', name);
  const { bin } = readManifest(folder);
  return node(join(folder, typeof bin === 'string' ? bin : bin[program]), ...args);
}

function npmProgram(name, args) {
  const folders = [dirname(process.env.npm_execpath ?? ''), join(dirname(process.execPath), 'node_modules/npm/bin')];
  const script = folders.map((folder) => join(folder, `${name}-cli.js`)).find((file) => existsSync(file));
  return script === undefined ? [name, ...args] : node(script, ...args);
}
