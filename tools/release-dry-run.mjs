// Runs `changeset version` on a copy of the manifests, and checks the versions of the next minor release.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { installedProgram, readManifest, root } from './commands.mjs';

const members = ['.', 'e2e', 'examples', ...inside('packages'), ...inside('tools')];
const copy = mkdtempSync(join(tmpdir(), 'release-'));
try {
  for (const file of ['pnpm-workspace.yaml', 'pnpm-lock.yaml', ...members.map((m) => `${m}/package.json`)]) {
    mkdirSync(join(copy, dirname(file)), { recursive: true });
    cpSync(join(root, file), join(copy, file));
  }
  cpSync(join(root, '.changeset'), join(copy, '.changeset'), { recursive: true });
  // There may be no pending changeset, and a minor release is the one that a peer range can turn into a major one.
  writeFileSync(join(copy, '.changeset/dry-run.md'), "---\n'tikv-client': minor\n---\n\nA dry run.\n");
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  // Changelogs name the commits that brought the changesets, so there has to be one.
  for (const args of [
    ['init', '--quiet', '--initial-branch=main'],
    ['add', '--all', '.changeset', 'packages'],
    commit(),
  ])
    run(['git', ...args]);
  run(installedProgram('@changesets/cli', 'changeset', 'version'));
  const next = nextVersion();
  const problems = [...wrongVersions(next), ...staleRanges()];
  for (const problem of problems) process.stderr.write(`${problem}\n`);
  process.stdout.write(`release dry run: version ${next}, ${problems.length} problems\n`);
  process.exitCode = problems.length === 0 ? 0 : 1;
} finally {
  rmSync(copy, { recursive: true, force: true });
}

/** The next minor version, or the next major one if a pending changeset asks for it. */
function nextVersion() {
  const [major, minor] = readManifest(root).version.split('.').map(Number);
  const changesets = readdirSync(join(root, '.changeset')).map((name) => readFileSync(join(root, '.changeset', name)));
  return changesets.some((text) => /: major$/m.test(text)) ? `${major + 1}.0.0` : `${major}.${minor + 1}.0`;
}

/** The root and the published packages share one version. Other members have none, so changesets skips them. */
function wrongVersions(next) {
  return members.flatMap((member) => {
    const { name, version } = readManifest(join(copy, member));
    const expected = member === '.' || member.startsWith('packages/') ? next : undefined;
    if (version === expected) return [];
    return [`${name} would have the version ${version} instead of ${expected ?? 'none'}: see .changeset/README.md`];
  });
}

/** Ranges of workspace packages that would leave out the version that is released beside them. */
function staleRanges() {
  const manifests = inside('packages').map((member) => readManifest(join(copy, member)));
  const names = new Set(manifests.map(({ name }) => name));
  return manifests.flatMap(({ name, dependencies = {} }) =>
    Object.entries(dependencies)
      .filter(([dependency, range]) => names.has(dependency) && range !== 'workspace:^')
      .map(([dependency, range]) => `${name} depends on ${dependency} ${range} instead of workspace:^`),
  );
}

function inside(folder) {
  return readdirSync(join(root, folder))
    .map((name) => `${folder}/${name}`)
    .filter((member) => existsSync(join(root, member, 'package.json')));
}

function commit() {
  return [
    '-c',
    'user.name=release',
    '-c',
    'user.email=release@localhost',
    'commit',
    '--quiet',
    '--message',
    'unchanged',
  ];
}

function run([command, ...args]) {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: copy, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command} ${args.join(' ')}\n${stdout}${stderr}${error?.message ?? ''}`);
}
