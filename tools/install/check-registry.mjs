// Checks the release scripts and installations by name, on a registry that runs on loopback.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { node, npm, readManifest, root } from '../commands.mjs';
import { writeChangeset } from '../release/changesets.mjs';
import { isolatedEnvironment, withLocalRegistry } from './local-registry.mjs';
import { checkCommand, createProject, run, runDemo, runIn, shortDemo } from './user-project.mjs';
import { publishedPackages } from './workspace.mjs';

const [backoff, codec, etcdClient, etcd3] = ['backoff', 'codec', 'etcd-client', 'etcd3'].map(
  (name) => `@tikv-client/${name}`,
);

/** Releases a clone of `repository`, uses the published packages, and then releases a patch. */
export async function checkRegistry(folder, repository) {
  const clone = join(createProject(folder, {}), 'clone');
  await run(folder, ['git', 'clone', '--quiet', repository, clone]);
  await run(clone, node('tools/run.mjs', 'install'));
  await withLocalRegistry(join(folder, 'registry'), async ({ url, environment }) => {
    const isolated = (cwd, command) => runIn(environment, cwd, command);
    const publish = async () => {
      const output = await isolated(clone, node('tools/release/publish.mjs', '--registry', url));
      return [...output.matchAll(/^\+ (.+)@/gm)].map(([, name]) => name);
    };
    const install = async (name, specifiers, manifest = {}) => {
      const project = createProject(join(folder, name), { 'package.json': { private: true, ...manifest } });
      await isolated(project, npm('install', '--ignore-scripts', ...specifiers));
      return project;
    };

    await setVersions(clone);
    createProject(clone, { 'packages/backoff/src/draft.ts': '' });
    await assert.rejects(publish(), /are uncommitted/);
    rmSync(join(clone, 'packages/backoff/src/draft.ts'));
    assert.equal((await publish()).length, publishedPackages().length, 'not every package was published');
    const commands = await useCommands(install, clone);
    const client = await useLibraries(install, commands);
    await useEtcd3(install, commands);

    const before = ourVersions(client);
    writeChangeset(clone, { name: codec, bump: 'patch', summary: 'A test.' });
    await assert.rejects(publish(), /Changesets are pending/);
    await setVersions(clone);
    assert.deepEqual(await publish(), [codec, etcd3], 'a patch publishes the package, and those that bundle it');
    await isolated(client, npm('update', '--ignore-scripts', '--prefer-online'));
    const { version } = readManifest(join(clone, 'packages/codec'));
    assert.notEqual(before[codec], version);
    assert.deepEqual(ourVersions(client), { ...before, [codec]: version }, 'an update installs only the patch');
    await checkErrorClasses(client);
  });
}

/** Checks, without any request, that `checkRegistry` cannot publish to another registry. */
export async function checkRegistryGuard(folder) {
  const others = ['https://example.invalid/', 'http://localhost:1/', 'http://127.0.0.1.example.invalid:1/', ''];
  for (const url of [...others, 'http://127.0.0.1:1@example.invalid/', 'http://127.0.0.1:1/\nregistry=other'])
    assert.throws(() => isolatedEnvironment(join(folder, 'home'), url, 'local'), /the registry must be/, url);

  const [local, foreign] = ['http://127.0.0.1:1/', 'https://foreign.invalid/'];
  const user = createProject(join(folder, 'user'), { '.npmrc': `@tikv-client:registry=${foreign}\n` });
  const environment = isolatedEnvironment(join(folder, 'home'), local, 'local', {
    ...process.env,
    HOME: user,
    NPM_CONFIG_USERCONFIG: join(user, '.npmrc'),
    NPM_CONFIG_GLOBALCONFIG: join(user, '.npmrc'),
    NPM_TOKEN: foreign,
    HTTPS_PROXY: foreign,
    npm_config_registry: foreign,
  });
  const settings = await runIn(environment, root, npm('config', 'list', '--json'));
  assert.doesNotMatch(settings + JSON.stringify(environment), /foreign/, "a user's setting reaches the check");
  assert.deepEqual([JSON.parse(settings).registry, JSON.parse(settings)['https-proxy']], [local, local]);

  for (const { manifest } of publishedPackages())
    assert.ok(!('publishConfig' in manifest), `${manifest.name}: publishConfig could select another registry`);
  await assert.rejects(runIn(environment, root, node('tools/release/publish.mjs')), /--registry must be/);
}

async function setVersions(clone) {
  await commit(clone);
  await run(clone, npm('run', 'release:version'));
  await commit(clone);
}

async function commit(clone) {
  const settings = ['user.name=check', 'user.email=check@localhost', 'commit.gpgSign=false'];
  const git = ['git', ...settings.flatMap((setting) => ['-c', setting])];
  await run(clone, [...git, 'add', '--all']);
  await run(clone, [...git, 'commit', '--quiet', '--no-verify', '--allow-empty', '--message=Release']);
}

async function useCommands(install, clone) {
  const manifests = publishedPackages().flatMap(({ manifest }) => ('bin' in manifest ? [manifest] : []));
  const names = manifests.map(({ name }) => name);
  const project = await install('commands', names);
  ourVersions(project);
  for (const command of manifests.flatMap(({ bin }) => Object.keys(bin))) await checkCommand(project, command, clone);
  await runDemo(project, node('node_modules/@tikv-client/test-harness/dist/cli/main.js', ...shortDemo));
  return project;
}

/** Installs each library alone and runs its first example, on the servers in `commands`. Returns the TiKV project. */
async function useLibraries(install, commands) {
  const load = createRequire(join(commands, 'package.json'));
  const tikv = await load('@tikv-client/embedded-tikv').createEmbeddedCluster();
  const etcd = await load('@tikv-client/etcd-raft').createEtcdCluster();
  try {
    const client = await install('tikv-client', ['tikv-client']);
    await runFirstExample(client, 'docs/tikv/getting-started.md', tikv.pdEndpoints[0]);
    const page = 'docs/etcd-client/getting-started.md';
    await runFirstExample(await install('etcd-client', [etcdClient]), page, etcd.endpoints[0]);
    await runFirstExample(await install('backoff', [backoff]), 'packages/backoff/README.md');
    return client;
  } finally {
    await Promise.all([tikv.close(), etcd.close()]);
  }
}

async function runFirstExample(project, page, address) {
  const [, source] = /^```ts\n(.*?)^```/ms.exec(readFileSync(join(root, page), 'utf8'));
  // A page may close its client in a later example.
  createProject(project, { 'example.mjs': `${source.replace('127.0.0.1:2379', address)}\nprocess.exit();` });
  const lines = (await run(project, node('example.mjs'))).split('\n');
  for (const [, promised] of source.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm))
    assert.ok(lines.includes(promised), `the example in ${page} did not print ${promised}`);
}

/** Replaces `etcd3` with the override that the manual shows. */
async function useEtcd3(install, commands) {
  const [, settings] = /^```json\n([^`]*"etcd3"[^`]*)/m.exec(readFileSync(join(root, 'docs/installing.md'), 'utf8'));
  const project = await install('etcd3', ['@keyv/etcd@2.1.1', 'keyv@5.6.0'], JSON.parse(settings));
  assert.deepEqual(Object.keys(ourVersions(project)), [etcd3], 'etcd3 is not self-contained');
  createProject(project, { 'program.mjs': readFileSync(join(root, 'e2e/install/etcd3-override.mjs'), 'utf8') });
  const server = join(commands, 'node_modules/@tikv-client/etcd-raft/dist/index.js');
  assert.match(await run(project, node('program.mjs', server)), /used etcd3/);
}

/** The installed versions of our packages, by name. Fails if a package is installed twice. */
function ourVersions(project) {
  const { packages } = JSON.parse(readFileSync(join(project, 'package-lock.json'), 'utf8'));
  const ours = Object.entries(packages)
    .map(([path, { name, version }]) => [name ?? path.split('node_modules/').at(-1), version, path])
    .filter(([name, , path]) => path !== '' && /^@?tikv-client/.test(name));
  const versions = Object.fromEntries(ours);
  assert.equal(Object.keys(versions).length, ours.length, `a package is installed twice:\n${ours.join('\n')}`);
  return versions;
}

/** An error of the patched package is an instance of the class that an unchanged package exports. */
async function checkErrorClasses(project) {
  const program = `
    import assert from 'node:assert/strict';
    import { Backoffer, backoffBudgets, backoffKinds } from '@tikv-client/backoff';
    import { deadlineAfter, systemClock as clock, systemRandom as random } from '@tikv-client/runtime';
    import { DeadlineExceededError } from 'tikv-client';
    const backoffer = new Backoffer(backoffBudgets.raw, { clock, random, deadline: deadlineAfter(clock, 0) });
    await assert.rejects(async () => backoffer.backoff(backoffKinds.regionMiss, new Error()), DeadlineExceededError);`;
  await run(project, node('--input-type=module', '--eval', program));
}
