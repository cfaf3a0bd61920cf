// The root package's `prepare` script. Package managers run it in four situations:
//
//   pnpm installs the workspace                      nothing to do
//   `npm install` in a checkout                      hand over to pnpm
//   npm installs dependencies in its temporary clone nothing to do: npm runs the script again before it packs the clone
//   npm packs the root package                       build it
import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';
import { node, root } from '../commands.mjs';
import { buildToolkit } from './build-toolkit.mjs';

const { npm_config_user_agent: agent = '', npm_command: command, INIT_CWD: startedIn = root } = process.env;
const isStartedHere = (realpathSync(startedIn) + sep).startsWith(realpathSync(root) + sep);
const isTemporaryClone = process.env._PACOTE_NO_PREPARE_ !== undefined;
const isNpm = agent.startsWith('npm/');

if (isNpm && (!isStartedHere || command === 'pack')) {
  buildToolkit();
} else if (isNpm && !isTemporaryClone) {
  rmSync(join(root, 'node_modules'), { recursive: true, force: true });
  const [program, ...args] = node('tools/run.mjs', 'install');
  execFileSync(program, args, { cwd: root, stdio: 'inherit' });
}
