// Updates the folder `packed`, in which a user may also keep other files.
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { publishedPackages } from './workspace.mjs';

const installer = 'install.mjs';
/** How the installer of every release begins. */
const installerHeader = '// Installs the tarballs in this folder';

/**
 * Replaces the output of an earlier run in `folder` with the files in `fresh`, and returns the names of the other files.
 * @throws Error, before any change, if the folder has an `install.mjs` that is not ours.
 */
export function replacePacked(folder, fresh) {
  const script = join(folder, installer);
  if (existsSync(script) && !readFileSync(script, 'utf8').startsWith(installerHeader))
    throw new Error(`${script} was not written by npm run pack; move it, and pack again`);
  const stems = publishedPackages().map(({ manifest }) => manifest.name.replace('@', '').replace('/', '-'));
  const isOurs = (name) => name === installer || stems.includes(/^(.+)-\d+\.\d+\.\d+\.tgz$/.exec(name)?.[1]);
  mkdirSync(folder, { recursive: true });
  const present = readdirSync(folder);
  for (const name of present.filter(isOurs)) rmSync(join(folder, name));
  for (const name of readdirSync(fresh)) copyFileSync(join(fresh, name), join(folder, name));
  return present.filter((name) => !isOurs(name));
}
