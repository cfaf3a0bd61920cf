// Cuts releases in a copy of the manifests, and checks which versions change: first for the pending changesets, and
// then for one kind of change after another.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { node, readManifest, root } from '../commands.mjs';
import { createProject, run } from '../install/user-project.mjs';
import { publishedPackages } from '../install/workspace.mjs';
import { requestedBumps, writeChangeset } from './changesets.mjs';

const members = ['.', 'e2e', 'examples', ...inside('packages'), ...inside('tools')];
const copy = mkdtempSync(join(tmpdir(), 'release-'));
try {
  const files = ['pnpm-workspace.yaml', 'pnpm-lock.yaml', '.changeset', ...members.map((m) => `${m}/package.json`)];
  for (const file of files) cpSync(join(root, file), join(copy, file), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  await run(copy, ['git', 'init', '--quiet', '--initial-branch=main']);
  await commit();
  checkManifests();
  const next = await checkPending();
  await checkScenarios();
  await checkRejections();
  process.stdout.write(`release dry run: ${next}\n`);
} finally {
  rmSync(copy, { recursive: true, force: true });
}

async function checkPending() {
  const requested = [...requestedBumps(copy).values()];
  const { 'tikv-toolkit': bump, ...others } = await release();
  const expected = ['major', 'minor', 'patch'].find((one) => [...requested, ...Object.values(others)].includes(one));
  assert.equal(bump, expected, 'the root package takes the highest bump of the release');
  if (bump === undefined) return 'no changeset is pending';
  assert.ok(bump !== 'major' || requested.includes('major'), 'a package would get a major version unrequested');
  return `the next release is ${readManifest(copy).version}, and changes ${Object.keys(others).length} packages`;
}

async function checkScenarios() {
  assert.deepEqual(await release(), {}, 'nothing changes without a changeset');

  // Tests and documents need no version.
  createProject(join(copy, 'packages'), { 'latch/src/a.ts': '', 'raft/src/a.test.ts': '', 'percolator/docs/a.md': '' });
  assert.deepEqual(
    await release({ codec: 'patch' }),
    { 'tikv-toolkit': 'patch', codec: 'patch', etcd3: 'patch', latch: 'patch' },
    'a patch changes the packages that bundle it, and edited packages are released without a changeset',
  );
  assert.deepEqual(
    await release({ percolator: 'patch' }),
    { 'tikv-toolkit': 'patch', percolator: 'patch', 'embedded-tikv': 'patch' },
    'a patch changes the packages that pin it',
  );
  const dependents = [
    'txnkv',
    'admin',
    'telemetry',
    'tikv-client',
    'tikv-cli',
    'etcd-tikv',
    'test-harness',
    'app-simulator',
  ];
  assert.deepEqual(
    await release({ latch: 'minor', 'engine-rocksdb': 'minor' }),
    Object.fromEntries(['tikv-toolkit', 'latch', 'engine-rocksdb', ...dependents].map((name) => [name, 'minor'])),
    'below 1.0, a minor version reaches every dependent, but not a package that has it as a peer',
  );
}

/** The script rejects a work tree in which it would compute wrong versions. */
async function checkRejections() {
  const patch = { name: '@tikv-client/backoff', bump: 'patch', summary: 'A dry run.' };
  writeChangeset(copy, patch);
  await assert.rejects(setVersions(copy), /are uncommitted/, 'an interrupted run leaves its changesets');
  await commit();

  await run(copy, ['git', 'clone', '--quiet', '--depth=1', pathToFileURL(copy).href, 'shallow']);
  await assert.rejects(setVersions(join(copy, 'shallow')), /--unshallow/);

  await setVersions(copy);
  await assert.rejects(setVersions(copy), /are uncommitted/, 'the previous run is not committed');
}

function setVersions(workspace) {
  return run(workspace, node(join(root, 'tools/release/version.mjs')));
}

/** Adds changesets and cuts a release. Returns the bump of each package that changed. Names have no scope. */
async function release(bumps = {}) {
  for (const [name, bump] of Object.entries(bumps))
    writeChangeset(copy, { name: `@tikv-client/${name}`, bump, summary: 'A dry run.' });
  await commit();
  const before = members.map((member) => readManifest(join(copy, member)));
  await setVersions(copy);
  checkManifests();
  await commit();
  const changes = before.map(({ name, version = '' }, index) => {
    const next = readManifest(join(copy, members[index])).version?.split('.') ?? [];
    const position = next.findIndex((part, at) => part !== version.split('.')[at]);
    return [name.replace('@tikv-client/', ''), ['major', 'minor', 'patch'][position]];
  });
  return Object.fromEntries(changes.filter(([, bump]) => bump !== undefined));
}

function checkManifests() {
  for (const member of members) {
    const isVersioned = member === '.' || member.startsWith('packages/');
    const problem = `${member}: the root and the published packages have a version, and no other member has one`;
    assert.equal('version' in readManifest(join(copy, member)), isVersioned, problem);
  }
  for (const { manifest } of publishedPackages(copy).filter((one) => 'bin' in one.manifest))
    assert.equal(manifest.toolkitVersion, readManifest(copy).version, `${manifest.name}: wrong toolkitVersion`);
}

function inside(folder) {
  return readdirSync(join(root, folder))
    .map((name) => `${folder}/${name}`)
    .filter((member) => existsSync(join(root, member, 'package.json')));
}

async function commit() {
  const settings = ['user.name=release', 'user.email=release@localhost', 'commit.gpgSign=false', 'gc.auto=0'];
  const git = ['git', ...settings.flatMap((setting) => ['-c', setting])];
  await run(copy, [...git, 'add', '--all', '.changeset', 'package.json', 'packages']);
  await run(copy, [...git, 'commit', '--quiet', '--no-verify', '--allow-empty', '--message=Dry run']);
}
