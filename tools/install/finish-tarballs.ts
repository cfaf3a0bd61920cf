// Prepares the tarballs in a folder for use outside the repository, and adds the manual pages that each README links to.
//
//   finish-tarballs.ts FOLDER   makes the tarballs install without a registry, and adds the script that installs them
//     --for-registry            keeps their dependencies instead
//     --repository URL          names this GitHub repository in the manifests, and links the READMEs to its pages
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { extractTarball, writeFiles, writeTarball } from './tarball.js';
import { packedManual } from '../tidy/src/packed-manual.js';
import { readRepository } from '../tidy/src/repository.js';
import type { Manifest } from '../tidy/src/repository.js';

const root = join(import.meta.dirname, '../..');
const { values, positionals } = parseArgs({
  options: { 'for-registry': { type: 'boolean' }, repository: { type: 'string' } },
  allowPositionals: true,
});
const { 'for-registry': isForRegistry = false, repository } = values;
const { files, members } = readRepository(root);
const folderByName = new Map(members.map(({ manifest, folder }) => [manifest.name, folder]));

const baseUrl = repository === undefined ? undefined : `${repository}/blob/${currentCommit()}`;

positionals.forEach(finish);

function finish(folder: string): void {
  const tarballs = readdirSync(folder)
    .filter((file) => file.endsWith('.tgz'))
    .map((file) => unpack(folder, file));
  const packed = new Set(tarballs.map(({ manifest }) => manifest.name));
  for (const { file, scratch, manifest } of tarballs) {
    const source = folderByName.get(manifest.name);
    if (source === undefined) throw new Error(`${file}: ${manifest.name} is not a package of this workspace`);
    const finished = {
      ...(isForRegistry ? manifest : withoutRegistryLookups(manifest, packed)),
      // npm accepts provenance only if the manifest names the repository that built the package.
      ...(repository !== undefined && { repository: { type: 'git', url: `git+${repository}.git`, directory: source } }),
    };
    const text = `${JSON.stringify(finished, undefined, 2)}\n`;
    writeFiles(join(scratch, 'package'), new Map([...packedManual(files, source, baseUrl), ['package.json', text]]));
    writeTarball(scratch, file);
  }
  if (!isForRegistry) copyFileSync(join(root, 'tools/install/install-tarballs.mjs'), join(folder, 'install.mjs'));
}

function currentCommit(): string {
  return execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
}

function unpack(folder: string, file: string) {
  const scratch = mkdtempSync(join(folder, 'unpacked-'));
  extractTarball(scratch, file);
  return {
    file,
    scratch,
    manifest: JSON.parse(readFileSync(join(scratch, 'package/package.json'), 'utf8')) as Manifest,
  };
}

/**
 * pnpm and yarn look a dependency up in the registry even when the project has it as a tarball, and the names there may
 * belong to anyone. An optional peer dependency is taken from the project and never downloaded, so that is how packed
 * packages name each other. A peer that was not packed is left out, because npm would look it up.
 */
function withoutRegistryLookups(manifest: Manifest, packed: ReadonlySet<string>): Manifest {
  const { dependencies = {}, peerDependencies = {}, peerDependenciesMeta = {} } = manifest;
  const thirdParty = <Value>(record: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(record).filter(([name]) => !folderByName.has(name)));
  const own = Object.entries({ ...dependencies, ...peerDependencies }).filter(([name]) => packed.has(name));
  return {
    ...manifest,
    dependencies: thirdParty(dependencies),
    peerDependencies: { ...thirdParty(peerDependencies), ...Object.fromEntries(own) },
    peerDependenciesMeta: {
      ...thirdParty(peerDependenciesMeta),
      ...Object.fromEntries(own.map(([name]) => [name, { optional: true }])),
    },
  };
}
