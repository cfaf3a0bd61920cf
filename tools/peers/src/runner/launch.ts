import { join } from 'node:path';
// Imported by path, because `bench --against` runs this code on the packages of an older commit and replaces that file.
import { ServerProcess } from '../../../../packages/simulator/src/process/server-process.js';
import type { ServerProcessOptions } from '../../../../packages/simulator/src/process/server-process.js';

export type { ServerProcess };

/** Starts a server in the runner's process group, so that Ctrl-C stops both. */
export function launch(
  [program, ...args]: readonly string[],
  options: Omit<ServerProcessOptions, 'command'> = {},
): ServerProcess {
  // Node parses these certificates at every start. The servers trust only those that the tests generate.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: '' };
  return new ServerProcess({ command: [program!, ...args], detached: false, env, ...options });
}

/** Starts a server in `folder`, and appends its output to `NAME.log` there. */
export function launchDaemon(
  name: string,
  folder: string,
  command: readonly string[],
  options: Pick<ServerProcessOptions, 'uid' | 'gid' | 'env'> = {},
): ServerProcess {
  return launch(command, { ...options, cwd: folder, logFile: join(folder, `${name}.log`) });
}
