// Checks the state of the git work tree that a release is made from.
import { execFileSync } from 'node:child_process';

/** Git's list of the uncommitted changes to packages, versions and changesets. It is empty if there are none. */
export function uncommittedChanges(workspace) {
  return git(workspace, 'status', '--short', '--untracked-files=all', '--', '.changeset', 'package.json', 'packages');
}

export function isShallow(workspace) {
  return git(workspace, 'rev-parse', '--is-shallow-repository').trim() === 'true';
}

function git(cwd, ...args) {
  return execFileSync('git', args, { cwd, encoding: 'utf8' });
}
