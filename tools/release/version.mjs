// Turns the pending changesets of the workspace in the current folder into versions and changelogs. It adds the
// changesets that they imply, and runs `changeset version`. `.changeset/README.md` has the rules.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { installedProgram, readManifest } from '../commands.mjs';
import { publishedPackages } from '../install/workspace.mjs';
import { requestedBumps, writeChangeset } from './changesets.mjs';
import { highestBump, impliedBumps } from './plan.mjs';
import { isShallow, uncommittedChanges } from './work-tree.mjs';

const workspace = process.cwd();
// A run on top of an interrupted or uncommitted one would raise the same versions again.
const uncommitted = uncommittedChanges(workspace);
if (uncommitted !== '')
  fail(`${uncommitted}These changes are uncommitted. Commit them, or discard them if an interrupted run made them.`);
const packages = publishedPackages(workspace);
const requested = requestedBumps(workspace);

if (requested.size === 0) {
  process.stdout.write('No changeset is pending, so no version changes.\n');
} else {
  const before = readManifest(workspace);
  const manifests = packages.map(({ manifest }) => manifest);
  const implied = impliedBumps(manifests, requested, editedPackages());
  const bump = highestBump(...requested.values(), ...implied.map((one) => one.bump));
  applyWith([...implied, { name: before.name, bump, summary: 'Each package has its own changelog.' }]);
  recordRelease(readManifest(workspace).version);
  for (const { folder, manifest } of [...packages, { folder: workspace, manifest: before }]) {
    const { version } = readManifest(folder);
    if (version !== manifest.version) process.stdout.write(`${manifest.name}: ${manifest.version} -> ${version}\n`);
  }
}

/** The packages whose published code has changed since the commit that last set the root package's version. */
function editedPackages() {
  // The oldest commit of a shallow clone appears to set the version, so earlier edits would not be released.
  if (isShallow(workspace)) fail('A shallow clone may lack the previous release. Run git fetch --unshallow first.');
  const previous = run(['git', 'log', '-1', '--format=%H', '-G^  "version":', '--', 'package.json']).trim();
  const files = run(['git', 'diff', '--name-only', '--no-renames', '-z', previous, '--', 'packages'])
    .split('\0')
    .filter((file) => !/\.(test\.ts|md)$/.test(file));
  const isEdited = ({ folder, manifest }) =>
    manifest.files.some((part) => files.some((file) => file.startsWith(`packages/${basename(folder)}/${part}/`)));
  return new Set(packages.filter(isEdited).map(({ manifest }) => manifest.name));
}

function applyWith(changesets) {
  const written = [];
  try {
    for (const changeset of changesets) written.push(writeChangeset(workspace, changeset));
    run(installedProgram('@changesets/cli', 'changeset', 'version'));
  } finally {
    // Changesets removes them only if it succeeds.
    for (const file of written) rmSync(file, { force: true });
  }
}

/** The commands print `toolkitVersion`, because an installed package cannot read the root manifest. */
function recordRelease(version) {
  for (const { folder } of packages.filter(({ manifest }) => manifest.toolkitVersion !== undefined)) {
    const file = join(folder, 'package.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<="toolkitVersion": ")[^"]*/, version));
  }
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

function run([program, ...args]) {
  try {
    return execFileSync(program, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
  } catch (error) {
    throw new Error(`${error.message}\n${error.stdout ?? ''}`);
  }
}
