// Builds the root package, which is what an installation from a git URL delivers. The workspace's packages are copied
// unchanged to `dist/node_modules`, where they find each other and no registry is asked for them. Each entry point
// gets a file in `dist` that re-exports it. Third-party packages are ordinary dependencies of the root package.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { node, npm, root } from '../commands.mjs';
import { catalogVersion, entryPoints, publishedPackages, toolkitSubpath } from './workspace.mjs';

const dist = join(root, 'dist');
const buildTools = ['tsup', 'typescript', 'typescript-native'];

export function buildToolkit() {
  const packages = publishedPackages();
  if (!existsSync(join(root, 'node_modules/.pnpm'))) installWithoutPnpm(packages);
  run(node('tools/build/bundle.mjs'));
  run(node('tools/build/emit-types.mjs', '--no-check'));
  rmSync(dist, { recursive: true, force: true });
  for (const { folder, manifest } of packages) {
    copyPackage(folder, manifest);
    entryPoints(manifest).forEach(writeEntryPoint);
  }
}

/** npm has installed the root package's dependencies. The build also needs its tools, and the packages under their names. */
function installWithoutPnpm(packages) {
  const tools = buildTools.map((name) => `${name}@${catalogVersion(name)}`);
  // The settings of the user's own npm command arrive here as environment variables.
  const settings = ['--global=false', '--dry-run=false', '--package-lock-only=false', `--prefix=${root}`];
  const flags = ['--include=dev', '--include=optional', '--no-save', '--ignore-scripts', '--prefer-offline'];
  run(npm('install', ...settings, ...flags, ...tools));
  for (const { folder, manifest } of packages) {
    const link = join(root, 'node_modules', manifest.name);
    mkdirSync(dirname(link), { recursive: true });
    // Unlike a symbolic link, a junction needs no privilege on Windows. Other systems ignore the type.
    symlinkSync(folder, link, 'junction');
  }
}

/** Copies what the package publishes, except for its sources, source maps and documents. */
function copyPackage(folder, manifest) {
  const copy = join(dist, 'node_modules', manifest.name);
  const filter = (path) => !path.endsWith('.map') && basename(path) !== '__pycache__';
  for (const name of manifest.files.filter((pattern) => !/^(!|src$|docs$|CHANGELOG)/.test(pattern)))
    cpSync(join(folder, name), join(copy, name), { recursive: true, filter });
  for (const name of readdirSync(copy, { recursive: true }).filter((file) => /\.c?[jt]s$/.test(file))) {
    const code = readFileSync(join(copy, name), 'utf8');
    writeFileSync(join(copy, name), code.replace(/^\/\/# sourceMappingURL=.*\n?/gm, ''));
  }
  const { name, version, license, type, sideEffects, main, types, exports } = manifest;
  const withoutSources = (key, value) => (key === 'source' ? undefined : value);
  const text = JSON.stringify({ name, version, license, type, sideEffects, main, types, exports }, withoutSources, 2);
  writeFileSync(join(copy, 'package.json'), `${text}\n`);
}

function writeEntryPoint(specifier) {
  const file = join(dist, toolkitSubpath(specifier));
  mkdirSync(dirname(file), { recursive: true });
  for (const extension of ['js', 'd.ts', 'd.cts'])
    writeFileSync(`${file}.${extension}`, `export * from '${specifier}';\n`);
  writeFileSync(`${file}.cjs`, `module.exports = require('${specifier}');\n`);
}

function run([program, ...args]) {
  execFileSync(program, args, { cwd: root, stdio: 'inherit' });
}
