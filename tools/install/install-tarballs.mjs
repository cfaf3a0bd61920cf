// Installs the tarballs in this folder into the project in the current folder:
//
//   node path/to/packed/install.mjs npm|pnpm|yarn [flags of that package manager, such as --save-dev]
//
// The tarballs name each other as peer dependencies, so they have to be installed together. `npm run pack` copies this
// script next to them, because the shells of Windows do not expand `*.tgz`.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const commands = new Map([
  ['npm', ['install']],
  // By default pnpm fails when a dependency has an install script. bcrypt and protobufjs work without theirs.
  ['pnpm', ['add', '--config.strict-dep-builds=false']],
  ['yarn', ['add']],
]);
const [manager, ...flags] = process.argv.slice(2);
if (!commands.has(manager)) {
  process.stderr.write('Usage: node install.mjs npm|pnpm|yarn [flags of that package manager]\n');
  process.exit(2);
}

const folder = dirname(fileURLToPath(import.meta.url));
const tarballs = readdirSync(folder)
  .filter((name) => name.endsWith('.tgz'))
  .map((name) => relative('.', join(folder, name)))
  .map((path) => (isAbsolute(path) || path.startsWith(`..${sep}`) ? path : `./${path}`).replaceAll(sep, '/'));
// Yarn 1 caches a tarball by its path, and would install the old contents after an upgrade.
const isYarn1 = manager === 'yarn' && run(['--version'], 'pipe').stdout?.toString().startsWith('1.');
const emptyCache = isYarn1 ? mkdtempSync(join(tmpdir(), 'yarn-cache-')) : undefined;
const cacheFlags = emptyCache === undefined ? [] : ['--cache-folder', emptyCache, '--update-checksums'];

const { status, error } = run([...commands.get(manager), ...cacheFlags, ...flags, ...tarballs], 'inherit');
if (emptyCache !== undefined) rmSync(emptyCache, { recursive: true, force: true });
if (error !== undefined) process.stderr.write(`cannot start ${manager}: ${error.message}\n`);
process.exitCode = status ?? 1;

function run(args, stdio) {
  if (process.platform !== 'win32') return spawnSync(manager, args, { stdio });
  // On Windows a package manager is a batch file, which only a shell can start.
  return spawnSync([manager, ...args.map((arg) => `"${arg}"`)].join(' '), { stdio, shell: true });
}
