// Runs the README's commands in the barest setting that they promise to work in. Needs Linux and micromamba.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, lchownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { extract } from 'tar';
import { npm, root } from '../commands.mjs';
import { createProject, run } from './user-project.mjs';

const nodeVersion = 26;
/** Under root the commands run as this user, who has no entry in `/etc/passwd`, as in many containers. */
const user = process.getuid?.() === 0 ? { uid: 54_321, gid: 54_321 } : undefined;
const networkVariables = /^((https?|no)_proxy|NODE_EXTRA_CA_CERTS|SSL_CERT_(FILE|DIR))$/i;

/**
 * A user who is not root unpacks a source archive of `repository` into a path with spaces. Only a current Node, npm and
 * `sh` are on the path, and every cache is empty.
 */
export async function checkSourceArchive(repository) {
  // Not in the other checks' folder, which that user cannot enter.
  const folder = mkdtempSync(join(tmpdir(), 'source-archive-'));
  const registry = (await run(root, npm('config', 'get', 'registry'))).trim();
  const home = createProject(join(folder, 'home'), { '.npmrc': `registry=${registry}\n` });
  const cwd = createProject(join(home, 'my projects/tikv toolkit'), {});
  const archive = join(folder, 'sources.tar');
  await run(folder, ['git', `--git-dir=${repository}`, 'archive', `--output=${archive}`, 'HEAD']);
  extract({ sync: true, file: archive, cwd });
  if (user !== undefined)
    for (const path of ['.', ...readdirSync(folder, { recursive: true })])
      lchownSync(join(folder, path), user.uid, user.gid);

  const network = Object.entries(process.env).filter(([name]) => networkVariables.test(name));
  const env = { ...Object.fromEntries(network), HOME: home, PATH: await installPrograms(folder) };
  const failed = [];
  // The exit code of `start` is the verdict on the demo's invariants.
  for (const script of ['start', 'test', 'pack']) {
    const child = spawn('npm', ['run', script], { ...user, cwd, env, stdio: ['ignore', 'inherit', 'inherit'] });
    const [status] = await once(child, 'close');
    if (status !== 0) failed.push(`npm run ${script}`);
  }
  assert.ok(failed.length === 0, `${failed.join(' and ')} failed; ${folder} is kept`);
  assert.ok(existsSync(join(cwd, 'packed/install.mjs')), `npm run pack wrote no installer; ${folder} is kept`);
  rmSync(folder, { recursive: true });
}

/** Returns a folder that has only Node, npm and `sh`. */
async function installPrograms(folder) {
  const [prefix, bin] = [join(folder, 'node'), join(folder, 'bin')];
  await run(folder, ['micromamba', 'create', '-y', '-q', '-p', prefix, '-c', 'conda-forge', `nodejs=${nodeVersion}`]);
  mkdirSync(bin);
  for (const name of ['node', 'npm']) symlinkSync(join(prefix, 'bin', name), join(bin, name));
  symlinkSync('/bin/sh', join(bin, 'sh'));
  return bin;
}
