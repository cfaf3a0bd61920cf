// Makes the links in package READMEs work once the packages are installed.
//
//   pack-manual.ts FOLDER          rewrites the tarballs in FOLDER, adding the manual pages that each README links to
//   pack-manual.ts --base-url URL  rewrites the READMEs in place to link to URL; for a release from a throwaway checkout
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { packedManual } from './tidy/src/packed-manual.js';
import { readRepository } from './tidy/src/repository.js';

const root = join(import.meta.dirname, '..');
const { values, positionals } = parseArgs({ options: { 'base-url': { type: 'string' } }, allowPositionals: true });
const { files, members } = readRepository(root);

if (values['base-url'] !== undefined) {
  for (const { folder } of members.filter(({ packageName }) => packageName !== undefined))
    write(join(root, folder), packedManual(files, folder, values['base-url']));
}
for (const folder of positionals) {
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.tgz'))) repack(join(folder, name));
}

function repack(tarball: string): void {
  const scratch = mkdtempSync(join(tmpdir(), 'pack-manual-'));
  try {
    execFileSync('tar', ['-xzf', tarball, '-C', scratch]);
    const contents = join(scratch, 'package');
    const { name } = JSON.parse(readFileSync(join(contents, 'package.json'), 'utf8')) as { name: string };
    const member = members.find(({ manifest }) => manifest.name === name);
    if (member === undefined) throw new Error(`${tarball}: ${name} is not a package of this workspace`);
    write(contents, packedManual(files, member.folder));
    // ustar is the format that npm writes. COPYFILE_DISABLE keeps macOS from adding its metadata files.
    execFileSync('tar', ['--format=ustar', '-czf', tarball, '-C', scratch, 'package'], {
      env: { ...process.env, COPYFILE_DISABLE: '1' },
    });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function write(folder: string, pages: ReadonlyMap<string, string>): void {
  for (const [path, text] of pages) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
