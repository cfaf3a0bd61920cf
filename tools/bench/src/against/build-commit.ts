import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { root } from '../measure/processes.js';
import { say } from '../measure/tables.js';

/** Returns the short hash of a commit. Throws a one-line `Error` if the commit does not exist. */
export function resolveCommit(name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--short=12', '--end-of-options', `${name}^{commit}`];
  try {
    return execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();
  } catch {
    throw new Error(`--against: ${JSON.stringify(name)} is not a commit of this repository`);
  }
}

/**
 * Builds a commit in the user's cache directory, once, and returns its root. The commit's benchmarks are replaced with
 * this checkout's, so that both commits are measured in the same way.
 */
export function buildCommit(commit: string): string {
  const tree = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'tikv-toolkit', 'bench', commit);
  const stamp = join(tree, '.built');
  say(`${commit} is built in ${tree}, which you can delete afterwards`);
  if (!existsSync(stamp)) {
    rmSync(tree, { recursive: true, force: true });
    mkdirSync(tree, { recursive: true });
    const archive = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 30 });
    execFileSync('tar', ['-x'], { cwd: tree, input: archive });
    // Every commit's `bench` job installs and builds before it parses its arguments.
    execFileSync(process.execPath, ['tools/run.mjs', 'bench', '--help'], {
      cwd: tree,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    writeFileSync(stamp, '');
  }
  for (const tool of ['tools/bench', 'tools/peers']) {
    for (const part of ['src', 'programs']) {
      rmSync(join(tree, tool, part), { recursive: true, force: true });
      cpSync(join(root, tool, part), join(tree, tool, part), { recursive: true });
    }
    // Third-party programs are built once, for both commits.
    mkdirSync(join(root, tool, 'cache'), { recursive: true });
    link(join(root, tool, 'cache'), join(tree, tool, 'cache'));
  }
  // The benchmarks start their servers with the current launcher, which they import by path.
  const launcher = 'packages/simulator/src/process/server-process.ts';
  cpSync(join(root, launcher), join(tree, launcher));
  // The current benchmarks may import packages that the commit's own did not.
  for (const folder of readdirSync(join(tree, 'packages'))) {
    const manifest = join(tree, 'packages', folder, 'package.json');
    if (!existsSync(manifest)) continue;
    const { name } = JSON.parse(readFileSync(manifest, 'utf8')) as { readonly name: string };
    link(dirname(manifest), join(tree, 'tools/node_modules', name));
  }
  return tree;
}

function link(target: string, path: string): void {
  rmSync(path, { recursive: true, force: true });
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path, 'junction');
}
