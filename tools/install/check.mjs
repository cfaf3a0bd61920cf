// Installs the project in the documented ways, outside the checkout, and uses each installation. Needs a build with
// declarations. `node tools/install/check.mjs NAME…` runs only the named checks.
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { node, root } from '../commands.mjs';
import { checkSourceArchive } from './check-archive.mjs';
import { checkGitInstall, checkNpx, snapshotRepository } from './check-git.mjs';
import { checkNpmOverride, checkPnpmOverride, checkYarnOverride } from './check-override.mjs';
import { checkRegistry, checkRegistryGuard } from './check-registry.mjs';
import { checkDocumentedCommands, checkPatchability, checkRootManifest } from './check-sources.mjs';
import { checkCount, checkNpm, checkPnpm, checkRepacking, checkYarn } from './check-tarballs.mjs';
import { packCommands } from './pack.mjs';
import { run } from './user-project.mjs';
import { publishedPackages } from './workspace.mjs';

const concurrency = 2;
const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'installations-')));
const repository = shared(() => snapshotRepository(scratch));
const defaultTarballs = shared(() => pack('default', ['--no-rocksdb']));
const etcd3Tarball = shared(() => pack('etcd3', ['etcd3']));
const allTarballs = shared(async () => {
  const packed = await pack(
    'all',
    publishedPackages().map(({ manifest }) => manifest.name),
  );
  checkCount(packed);
  return packed;
});

// The longest come first, so that the workers finish together.
const defaultChecks = {
  git: async (folder) => checkGitInstall(folder, await repository()),
  pnpm: async (folder) => checkPnpm(folder, await allTarballs()),
  lint: async () => run(root, node('tools/install/lint-tarballs.mjs', await allTarballs())),
  npm: async (folder) => checkNpm(folder, await defaultTarballs()),
  'etcd3-npm': async (folder) => checkNpmOverride(folder, await etcd3Tarball()),
  'etcd3-pnpm': async (folder) => checkPnpmOverride(folder, await etcd3Tarball()),
  'registry-guard': checkRegistryGuard,
  manifest: checkRootManifest,
  patches: checkPatchability,
  repacking: checkRepacking,
  docs: checkDocumentedCommands,
};
// These download every dependency again, so they run only by name: in the workflows, or before a release.
const checks = {
  ...defaultChecks,
  npx: async (folder) => checkNpx(folder, await repository()),
  registry: async (folder) => checkRegistry(folder, await repository()),
  'source-archive': async () => checkSourceArchive(await repository()),
  'yarn-4': (folder) => checkWithYarn(folder, '@yarnpkg/cli-dist@4.19.0'),
  'yarn-1': (folder) => checkWithYarn(folder, 'yarn@1.22.22'),
};

const queue = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(defaultChecks);
try {
  await Promise.all(Array.from({ length: concurrency }, work));
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

async function work() {
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    const begin = performance.now();
    try {
      if (!Object.hasOwn(checks, name)) throw new Error(`unknown check; checks: ${Object.keys(checks).join(', ')}`);
      await checks[name](join(scratch, name));
      process.stdout.write(`  ${name}: passed in ${((performance.now() - begin) / 1000).toFixed(1)} s\n`);
    } catch (error) {
      process.stderr.write(`  ${name}: FAILED: ${error.message}\n`);
      process.exitCode = 1;
    }
  }
}

async function checkWithYarn(folder, yarn) {
  await checkYarnOverride(`${folder}-etcd3`, await etcd3Tarball(), yarn);
  await checkYarn(folder, await defaultTarballs(), yarn);
}

async function pack(name, selection) {
  const folder = join(scratch, `packed-${name}`);
  for (const command of Object.values(packCommands(folder, selection))) await run(root, command);
  return folder;
}

/** Calls `make` once, when its result is first needed. */
function shared(make) {
  let result;
  return () => (result ??= make());
}
