// Checks that the tarball of `@tikv-client/etcd3` replaces `etcd3`, with the settings that the migration guide shows.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { node, npm, npx, readManifest, root } from '../commands.mjs';
import { registrySettings, withScopeRegistry } from './check-tarballs.mjs';
import { createProject, run } from './user-project.mjs';

/** The library depends on `etcd3`, as does the project itself. */
const dependencies = { '@keyv/etcd': '2.1.1', keyv: '5.6.0', etcd3: '^1.1.2' };
const server = join(root, 'packages/etcd-raft/dist/index.js');

export async function checkNpmOverride(folder, packed) {
  const files = { 'package.json': documentedManifest('npm') };
  await install(folder, packed, files, npm('install'), 'package-lock.json');
  // Other machines install from the lockfile.
  await run(folder, npm('ci'));
  await runPrograms(folder, node());
  await runJest(folder);
}

export async function checkPnpmOverride(folder, packed) {
  const files = { 'package.json': { private: true, dependencies }, 'pnpm-workspace.yaml': documented('pnpm') };
  await install(folder, packed, files, npx('--yes', readManifest(root).packageManager, 'install'), 'pnpm-lock.yaml');
  await runPrograms(folder, node());
  await runJest(folder);
}

/** `yarn` is the npm package of a Yarn release. */
export async function checkYarnOverride(folder, packed, yarn) {
  const using = (...command) => npx('--yes', `--package=${yarn}`, '--', 'yarn', ...command);
  const files = { 'package.json': documentedManifest('Yarn'), 'yarn.lock': '' };
  await install(folder, packed, files, using('install'), 'yarn.lock');
  await runPrograms(folder, using('node'));
}

async function install(folder, packed, files, command, lockfile) {
  const tarball = readdirSync(packed).find((file) => file.startsWith('tikv-client-etcd3-'));
  mkdirSync(join(folder, 'vendor'), { recursive: true });
  copyFileSync(join(packed, tarball), join(folder, 'vendor/etcd3.tgz'));
  await withScopeRegistry(async (registry) => {
    createProject(folder, files);
    createProject(folder, await registrySettings(folder, registry));
    // Under `CI`, Yarn and pnpm do not write a lockfile.
    await run(folder, command, { CI: 'false' });
  });
  assert.doesNotMatch(readFileSync(join(folder, lockfile), 'utf8'), /@grpc\//, 'grpc-js was installed');
}

async function runPrograms(folder, nodeCommand) {
  createProject(folder, { 'program.mjs': readFileSync(join(root, 'e2e/install/etcd3-override.mjs'), 'utf8') });
  assert.match(await run(folder, [...nodeCommand, 'program.mjs', server]), /used etcd3/);
}

async function runJest(folder) {
  createProject(folder, {
    'etcd3.test.cjs': readFileSync(join(root, 'e2e/install/etcd3-override.test.cjs'), 'utf8'),
    'jest.config.json': {
      globals: { server: server.replace(/\.js$/, '.cjs') },
      transform: {},
      cacheDirectory: '<rootDir>/.jest',
      testTimeout: 60_000,
    },
  });
  await run(folder, node(join(root, 'examples/node_modules/jest/bin/jest.js')));
}

function documentedManifest(manager) {
  const settings = JSON.parse(documented(manager));
  return { private: true, ...settings, dependencies: { ...dependencies, ...settings.dependencies } };
}

/** The code block that follows the name of a package manager in the migration guide. */
function documented(manager) {
  const guide = readFileSync(join(root, 'docs/etcd-client/from-etcd3.md'), 'utf8');
  return new RegExp(`^\\*\\*${manager}\\*\\*[^]*?^\`\`\`\\w+\\n([^\`]*)`, 'm').exec(guide)[1];
}
