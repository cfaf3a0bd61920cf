import { basename, delimiter, dirname, relative } from 'node:path';
import { quoteWord } from '../run/replay.js';

/** How the process was started. */
export interface Launch {
  /** The absolute path of the program, as in `process.argv[1]`. */
  readonly script: string;
  readonly cwd: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

const runners = new Map([
  ['npm', 'npx --no-install'],
  ['pnpm', 'pnpm exec'],
  ['yarn', 'yarn run'],
]);

/**
 * Returns the words that start the demo again in the user's shell. `tikv-harness` is rarely on that shell's path, because
 * a package manager adds it only for the command that it runs.
 */
export function demoLauncher({ script, cwd, environment }: Launch): string {
  const {
    npm_package_name: project,
    npm_lifecycle_event: event,
    npm_config_user_agent: agent,
    PATH = '',
  } = environment;
  if (project === 'tikv-toolkit' && event === 'start') return 'npm start --';
  const folders = script.split(/[\\/]/);
  // `npx URL` runs the program from npm's cache, where a later `npx` does not find it by name.
  const isCached = folders.includes('_npx');
  const runner = runners.get(agent?.split('/')[0] ?? '');
  if (!isCached && runner !== undefined && folders.includes('node_modules')) return `${runner} tikv-harness demo`;
  if (!isCached && PATH.split(delimiter).includes(dirname(script))) return `${basename(script)} demo`;
  const below = relative(cwd, script);
  return `node ${quoteWord(below.startsWith('..') ? script : below)} demo`;
}
