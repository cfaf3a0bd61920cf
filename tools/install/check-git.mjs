// Checks installations from a git URL.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { installedProgram, node, npm, npx, readManifest, root } from '../commands.mjs';
import { checkCommand, createProject, run, runDemo, shortDemo, userProgram } from './user-project.mjs';
import { entryPoints, publishedPackages, toolkitSubpath } from './workspace.mjs';

const toolkit = readManifest(root);

/** Commits the working tree, with its uncommitted changes, to a new bare repository. */
export async function snapshotRepository(scratch) {
  const repository = join(scratch, 'repository.git');
  const list = join(scratch, 'files');
  const files = await run(root, ['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  writeFileSync(
    list,
    files
      .split('\0')
      .filter((file) => file !== '' && existsSync(join(root, file)))
      .join('\0'),
  );
  await run(scratch, ['git', 'init', '--quiet', '--bare', '--initial-branch=main', repository]);
  const settings = ['user.name=check', 'user.email=check@localhost', 'commit.gpgSign=false', 'core.compression=1'];
  const git = ['git', `--git-dir=${repository}`, ...settings.flatMap((setting) => ['-c', setting])];
  const add = ['--literal-pathspecs', 'add', '--force', `--pathspec-from-file=${list}`, '--pathspec-file-nul'];
  await run(root, [...git, '--work-tree=.', ...add]);
  await run(root, [...git, '--work-tree=.', 'commit', '--quiet', '--no-verify', '--message=Snapshot']);
  // Also writes the index files that git needs to clone from a static HTTP server.
  await run(scratch, [...git, 'repack', '-a', '-d', '-q', '--window=0']);
  return repository;
}

/** `npx git+file://… demo` in an empty folder. */
export async function checkNpx(folder, repository) {
  const url = `git+${pathToFileURL(repository).href}`;
  createProject(folder, {});
  try {
    await runDemo(folder, npx('--yes', url, ...shortDemo));
  } finally {
    await removeFromNpxCache(folder, url);
  }
}

/** `npm install git+http://…` from a server on loopback. */
export async function checkGitInstall(folder, repository) {
  createProject(folder);
  const server = createServer((request, response) => {
    const path = new URL(request.url, 'http://localhost').pathname.replace('/repository.git', '');
    readFile(join(repository, path)).then(
      (content) => response.end(content),
      () => response.writeHead(404).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await run(folder, npm('install', `git+http://127.0.0.1:${server.address().port}/repository.git`));
  } finally {
    server.close();
  }
  checkContents(folder);
  for (const command of Object.keys(toolkit.bin)) await checkCommand(folder, command);
  await runDemo(folder, npx('--no-install', 'tikv-harness', ...shortDemo));
  await checkTypedPrograms(folder);
  await checkIdentity(folder);
}

function checkContents(folder) {
  const harness = 'dist/node_modules/@tikv-client/test-harness';
  for (const file of [`${harness}/python/bridge.py`, 'docs/testing/harness.md', 'packages/test-harness/README.md'])
    assert.ok(existsSync(join(folder, 'node_modules', toolkit.name, file)), `${file} is missing`);
  for (const name of ['rocksdb-native', 'tsup', 'typescript', 'tikv-client', '@tikv-client'])
    assert.ok(!existsSync(join(folder, 'node_modules', name)), `${name} was installed`);
}

async function checkTypedPrograms(folder) {
  const source = userProgram().replace(
    /from '(@tikv-client\/.*|tikv-client)'/g,
    (_, name) => `from '${toolkit.name}/${toolkitSubpath(name)}'`,
  );
  createProject(folder, { 'program.mts': source, 'program.cts': source, 'program.ts': source });
  const flags = ['--strict', '--target', 'es2022', '--types', 'node', '--typeRoots', join(root, 'node_modules/@types')];
  const current = ['--module', 'node16', 'program.mts', 'program.cts'];
  await run(folder, installedProgram('typescript-native', 'tsc', ...flags, ...current));
  const node10 = ['--module', 'commonjs', '--moduleResolution', 'node10', '--ignoreDeprecations', '6.0'];
  await run(
    folder,
    installedProgram('typescript', 'tsc', ...flags, ...node10, '--noEmit', '--skipLibCheck', 'program.ts'),
  );
  // Without `require(esm)`, as in Jest, `require` loads the CommonJS build.
  for (const args of [['program.mjs'], ['program.cjs'], ['--no-experimental-require-module', 'program.cjs']])
    assert.match(await run(folder, node(...args)), /used everything/);
}

/** Every entry point loads, and `import` and `require` return the same classes. */
async function checkIdentity(folder) {
  const specifiers = publishedPackages()
    .flatMap(({ manifest }) => entryPoints(manifest))
    .map((entryPoint) => `${toolkit.name}/${toolkitSubpath(entryPoint)}`);
  const program = `
    const assert = require('node:assert/strict');
    for (const specifier of ${JSON.stringify(specifiers)}) {
      const required = require(specifier);
      import(specifier).then((imported) => assert.deepEqual({ ...required }, { ...imported }, specifier));
    }`;
  await run(folder, node('--eval', program));
}

/** npx keeps one installation for each URL, and ours is new in every run. */
async function removeFromNpxCache(folder, url) {
  const cache = join((await run(folder, npm('config', 'get', 'cache'))).trim(), '_npx');
  for (const name of existsSync(cache) ? readdirSync(cache) : []) {
    const manifest = join(cache, name, 'package.json');
    if (existsSync(manifest) && readFileSync(manifest, 'utf8').includes(url))
      rmSync(join(cache, name), { recursive: true, force: true });
  }
}
