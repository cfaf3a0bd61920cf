import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { peersFolder } from '../runner/toolchains.js';

export const root = join(peersFolder, '../..');

/** Whether this checkout has the commit. A shallow clone or an unpacked archive does not. */
export function hasCommit(commit: string): boolean {
  return spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: root }).status === 0;
}

/** Writes the commit's files whose paths match `wanted` below `folder`, and returns those paths. */
export function checkOut(commit: string, wanted: RegExp, folder: string): string[] {
  const paths = git('ls-tree', '-r', '--name-only', commit)
    .split('\n')
    .filter((path) => wanted.test(path));
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), git('show', `${commit}:${path}`));
  }
  return paths;
}

function git(...args: string[]): string {
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (status !== 0) throw new Error(`git ${args.join(' ')} failed: ${stderr}`);
  return stdout;
}
