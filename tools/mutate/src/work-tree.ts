import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { changedLines, everyLine } from './selection.js';
import type { LineRange } from './selection.js';

/** Lists the files that Git tracks or would add. */
export function filesIn(root: string): string[] {
  return [...new Set(listFiles(root, '--cached', '--others'))]
    .filter((file) => existsSync(join(root, file)))
    .toSorted();
}

/** Returns the lines of the packages that differ from a commit, including uncommitted changes and new files. */
export function changesSince(root: string, commit: string): Map<string, readonly LineRange[]> {
  const format = ['--unified=0', '--inter-hunk-context=0', '--no-prefix', '--no-color', '--no-ext-diff'];
  const diff = git(root, 'diff', ...format, '--find-renames', '--end-of-options', commit, '--', 'packages');
  const added = listFiles(root, '--others').map((file) => [file, [everyLine]] as const);
  return new Map<string, readonly LineRange[]>([...changedLines(diff), ...added]);
}

function listFiles(root: string, ...kinds: string[]): string[] {
  return git(root, 'ls-files', '-z', '--exclude-standard', ...kinds)
    .split('\0')
    .slice(0, -1);
}

function git(cwd: string, ...args: string[]): string {
  return execFileSync('git', ['--no-optional-locks', ...args], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 29,
    stdio: 'pipe',
  });
}
