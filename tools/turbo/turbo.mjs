// Starts turbo, and reads from it which tests a change affects.
import { execFileSync, spawnSync } from 'node:child_process';
import { installedProgram, npx, readManifest, root, typeScript } from '../commands.mjs';

/** Turns off turbo's telemetry, which `turbo.json` cannot do. */
export const turboVariables = { TURBO_TELEMETRY_DISABLED: '1' };

/** The command line of turbo. Turbo runs each script with pnpm, so npx puts the pinned pnpm on the path. */
export function turbo(...args) {
  const pnpm = `--package=${readManifest(root).packageManager}`;
  return npx('--yes', pnpm, '--', ...installedProgram('turbo', 'turbo', ...args));
}

/** Runs a turbo command that executes no script, and returns the JSON that it prints. */
export function queryTurbo(cwd, ...args) {
  const [program, ...rest] = installedProgram('turbo', 'turbo', ...args);
  const env = { ...process.env, ...turboVariables };
  const { status, stdout, stderr } = spawnSync(program, rest, { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (status !== 0) throw new Error(`turbo ${args[0]} failed:\n${stderr}`);
  return JSON.parse(stdout);
}

/**
 * The folders of the members whose tests read a file that has changed since the commit `since`. Uncommitted and
 * untracked files count as changed.
 */
export function affectedFolders(since, cwd = root) {
  if (spawnSync('git', ['rev-parse', '--verify', '--end-of-options', `${since}^{commit}`], { cwd }).status !== 0)
    throw new Error(`"${since}" is not a commit of this repository; pass one with --since`);
  const query = `{ affectedTasks(base: ${JSON.stringify(since)}, tasks: ["test"]) { items { name command package { path } } } }`;
  const { items } = queryTurbo(cwd, 'query', query).data.affectedTasks;
  return items
    .filter(({ name, command }) => name === 'test' && command?.endsWith('test-package.mjs'))
    .map((task) => task.package.path.replaceAll('\\', '/'))
    .sort();
}

/** The files that have changed since this branch left the commit `since`, including uncommitted and untracked ones. */
export function changedFiles(since) {
  return [
    ['diff', '-z', '--name-only', '--no-renames', '--merge-base', since, '--'],
    ['ls-files', '-z', '--others', '--exclude-standard'],
  ].flatMap((args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0').slice(0, -1));
}

/** The folders of `e2e` that a change to `files` affects. */
export function affectedInE2e(files) {
  const [program, ...args] = typeScript('tools/turbo/affected-e2e.ts');
  return JSON.parse(execFileSync(program, args, { cwd: root, input: JSON.stringify(files), encoding: 'utf8' }));
}
