// Checks installations of the tarballs, with the command that `npm run pack` prints.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import ts from 'typescript';
import { node, npm, npx, readManifest, root } from '../commands.mjs';
import { unknownPackages } from './pack.mjs';
import { replacePacked } from './packed-folder.mjs';
import {
  checkCommand,
  createProject,
  run,
  runBundledServers,
  runDemo,
  runFrontEnd,
  runJest,
  runSimulationExample,
  shortDemo,
  userProgram,
} from './user-project.mjs';
import { entryPoints, publishedPackages } from './workspace.mjs';

/** `packed` was packed with `--no-rocksdb`. */
export async function checkNpm(folder, packed) {
  createProject(folder);
  await withScopeRegistry(async (registry) => {
    createProject(folder, { '.npmrc': `@tikv-client:registry=${registry}\n` });
    await run(folder, node(join(packed, 'install.mjs'), 'npm'));
  });
  assert.ok(!existsSync(join(folder, 'node_modules/rocksdb-native')), 'rocksdb-native was installed');
  await runDemo(folder, npx('--no-install', 'tikv-harness', ...shortDemo));
  await runUserProgram(folder, node());
  await runBundledServers(folder);
}

/**
 * `packed` has every package. The project is a workspace member and nothing is hoisted, so a package can reach only the
 * dependencies that it declares. That proves as much as installing each package alone.
 */
export async function checkPnpm(folder, packed) {
  const project = createProject(join(folder, 'project'));
  const using = (...command) => npx('--yes', `--package=${readManifest(root).packageManager}`, '--', ...command);
  await withScopeRegistry(async (registry) => {
    createProject(folder, {
      'package.json': { private: true },
      'pnpm-workspace.yaml': 'packages: [project]\nhoist: false\npreferOffline: true\n',
      '.npmrc': `@tikv-client:registry=${registry}\n`,
    });
    await run(project, using('node', join(packed, 'install.mjs'), 'pnpm'));
  });
  for (const { manifest } of publishedPackages()) {
    await run(project, node('--input-type=module', '--eval', loadBothWays(entryPoints(manifest))));
    for (const command of Object.keys(manifest.bin ?? {})) await checkCommand(project, command);
  }
  await runDemo(project, npx('--no-install', 'tikv-harness', ...shortDemo));
  await runFrontEnd(project, node('node_modules/@tikv-client/etcd-tikv/dist/cli/main.js'));
  await runJest(
    project,
    publishedPackages().flatMap(({ manifest }) => entryPoints(manifest)),
  );
  await runSimulationExample(project);
}

/** `yarn` is the npm package of a Yarn release. Current releases install with Plug'n'Play, without `node_modules`. */
export async function checkYarn(folder, packed, yarn) {
  const using = (...command) => npx('--yes', `--package=${yarn}`, '--', ...command);
  createProject(folder);
  await withScopeRegistry(async (registry) => {
    createProject(folder, await registrySettings(folder, registry));
    await run(folder, using('node', join(packed, 'install.mjs'), 'yarn'));
  });
  await runDemo(folder, using('yarn', 'run', 'tikv-harness', ...shortDemo));
  await runUserProgram(folder, using('yarn', 'node'));
}

/** The files that point npm, pnpm and Yarn at `registry` for our scope, and at npm's registry for the rest. */
export async function registrySettings(folder, registry) {
  const upstream = (await run(folder, npm('config', 'get', 'registry'))).trim();
  return {
    '.npmrc': `@tikv-client:registry=${registry}\n`,
    '.yarnrc': `registry "${upstream}"\ndisable-self-update-check true\ncache-folder "./cache"\n`,
    '.yarnrc.yml': {
      npmRegistryServer: upstream,
      npmScopes: { 'tikv-client': { npmRegistryServer: registry } },
      unsafeHttpWhitelist: ['127.0.0.1'],
      enableTelemetry: false,
      globalFolder: './cache',
    },
  };
}

export function checkCount(packed) {
  const tarballs = readdirSync(packed).filter((file) => file.endsWith('.tgz'));
  assert.equal(tarballs.length, publishedPackages().length, 'not every package was packed');
}

/** Runs `install` with the URL of a registry for our scope, and fails if that registry receives a request. */
export async function withScopeRegistry(install) {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await install(`http://127.0.0.1:${server.address().port}/`);
  } finally {
    server.close();
  }
  assert.deepEqual(requests, [], 'our packages were looked up in the registry');
}

async function runUserProgram(folder, nodeCommand) {
  const { outputText } = ts.transpileModule(userProgram(), { compilerOptions: { module: 'esnext', target: 'es2022' } });
  createProject(folder, { 'program.mjs': outputText });
  assert.match(await run(folder, [...nodeCommand, 'program.mjs']), /used everything/);
}

function loadBothWays(entries) {
  return `
    import assert from 'node:assert/strict';
    import { createRequire } from 'node:module';
    const require = createRequire(import.meta.url);
    const names = (module) => Object.keys(module).filter((name) => !/^(default|__esModule|module.exports)$/.test(name)).sort();
    for (const entry of ${JSON.stringify(entries)}) {
      const esm = await import(entry);
      assert.match(require.resolve(entry), /\\.cjs$/, entry + ' has no CommonJS build');
      assert.deepEqual(names(require(entry)), names(esm), entry + ' has different exports as ESM and as CommonJS');
      assert.notEqual(names(esm).length, 0, entry + ' exports nothing');
    }`;
}

/** Packing again replaces our files in the folder, and no others. */
export function checkRepacking(scratch) {
  assert.match(unknownPackages(['--no-rocks']), /unknown flag/);
  assert.equal(unknownPackages(['--no-rocksdb', 'rawkv']), undefined);
  const foreign = {
    'lost+found/a': '',
    'notes.txt': '',
    'tikv-client-0.1.0-backup.tgz': '',
    'tikv-client-mine-1.0.0.tgz': '',
  };
  const installer = { 'install.mjs': readFileSync(join(root, 'tools/install/install-tarballs.mjs'), 'utf8') };
  const old = { 'tikv-client-0.1.0.tgz': '', 'tikv-client-rawkv-0.1.0.tgz': '' };
  const folder = createProject(join(scratch, 'packed'), { ...foreign, ...installer, ...old });
  const fresh = createProject(join(scratch, 'fresh'), { ...installer, 'tikv-client-0.2.0.tgz': '' });
  const expected = new Set(['lost+found', ...Object.keys(foreign), ...readdirSync(fresh)]);
  replacePacked(folder, fresh);
  assert.deepEqual(new Set(readdirSync(folder, { recursive: true })), expected);

  createProject(folder, { 'install.mjs': '// A script of the user.' });
  assert.throws(() => replacePacked(folder, fresh), /was not written by npm run pack/);
  assert.deepEqual(new Set(readdirSync(folder, { recursive: true })), expected);
}
