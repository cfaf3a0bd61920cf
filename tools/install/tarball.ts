// Reads and writes npm tarballs. `scratch` is a folder beside the tarball `file`, with the contents in `scratch/package`.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { create, extract } from 'tar';

export function extractTarball(scratch: string, file: string): void {
  extract({ sync: true, strict: true, cwd: scratch, file: join(scratch, '..', file) });
}

/** Also removes `scratch`. */
export function writeTarball(scratch: string, file: string): void {
  create({ sync: true, strict: true, portable: true, gzip: true, cwd: scratch, file: join(scratch, '..', file) }, [
    'package',
  ]);
  rmSync(scratch, { recursive: true });
}

export function writeFiles(folder: string, texts: ReadonlyMap<string, string>): void {
  for (const [path, text] of texts) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
