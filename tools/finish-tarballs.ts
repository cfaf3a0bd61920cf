// Prepares packages for use outside the repository.
//
//   finish-tarballs.ts FOLDER          rewrites the tarballs in FOLDER so that they install without a registry, adds the
//                                      manual pages that each README links to, and adds the script that installs them
//   finish-tarballs.ts --base-url URL  rewrites the READMEs in place to link to URL; for a release from a throwaway checkout
import { copyFileSync, mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { extractTarball, writeFiles, writeTarball } from './tarball.js';
import { packedManual } from './tidy/src/packed-manual.js';
import { readRepository } from './tidy/src/repository.js';
import type { Manifest } from './tidy/src/repository.js';

const root = join(import.meta.dirname, '..');
const { values, positionals } = parseArgs({ options: { 'base-url': { type: 'string' } }, allowPositionals: true });
const { files, members } = readRepository(root);
const folderByName = new Map(members.map(({ manifest, folder }) => [manifest.name, folder]));

if (values['base-url'] !== undefined) {
  for (const { folder } of members.filter(({ packageName }) => packageName !== undefined))
    writeFiles(join(root, folder), packedManual(files, folder, values['base-url']));
}
positionals.forEach(finish);

function finish(folder: string): void {
  const tarballs = readdirSync(folder)
    .filter((file) => file.endsWith('.tgz'))
    .map((file) => unpack(folder, file));
  const packed = new Set(tarballs.map(({ manifest }) => manifest.name));
  for (const { file, scratch, manifest } of tarballs) {
    const source = folderByName.get(manifest.name);
    if (source === undefined) throw new Error(`${file}: ${manifest.name} is not a package of this workspace`);
    const text = `${JSON.stringify(withoutRegistryLookups(manifest, packed), undefined, 2)}\n`;
    writeFiles(join(scratch, 'package'), new Map([...packedManual(files, source), ['package.json', text]]));
    writeTarball(scratch, file);
  }
  copyFileSync(join(root, 'tools/install/install-tarballs.mjs'), join(folder, 'install.mjs'));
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
