// Reads and writes npm tarballs. `scratch` is a folder beside the tarball `file`, with the contents in `scratch/package`.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export function extractTarball(scratch: string, file: string): void {
  tar(scratch, '-xzf', `../${file}`);
}

/** Also removes `scratch`. */
export function writeTarball(scratch: string, file: string): void {
  // ustar is the format that npm writes.
  tar(scratch, '--format=ustar', '-czf', `../${file}`, 'package');
  rmSync(scratch, { recursive: true });
}

export function writeFiles(folder: string, texts: ReadonlyMap<string, string>): void {
  for (const [path, text] of texts) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** Pass relative paths: GNU tar takes the drive letter of a Windows path for a host name. */
function tar(cwd: string, ...args: string[]): void {
  // COPYFILE_DISABLE keeps macOS from adding its metadata files.
  execFileSync('tar', args, { cwd, env: { ...process.env, COPYFILE_DISABLE: '1' } });
}
