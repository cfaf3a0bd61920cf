import { flagSections, helpSection, helpText, idleFlags, wrap } from '@tikv-client/etcd-server/internal/cli';
import { flagGroups } from './flags.js';

const commands = helpSection('Usage', [
  ['etcd-raft [flags]', 'Run one member of an etcd-compatible cluster.'],
  ['etcd-raft snapshot save|restore|status FILE [flags]', 'Save, restore or inspect a backup.'],
  ['etcd-raft migrate --from URL,... --to URL,... [flags]', 'Copy data from one running cluster to another.'],
  ['etcd-raft --version', 'Print the version.'],
  ['etcd-raft [snapshot|migrate] --help', 'Print all flags of a command.'],
]);

/** The short usage that follows a command-line error. */
export const usageLine = helpText(commands);

/** Returns the output of `etcd-raft --help`. */
export function usage(): string {
  return helpText(
    commands,
    wrap(
      'Every flag below can also be an environment variable, such as ETCD_DATA_DIR for --data-dir. A flag overrides its variable, and an empty variable counts as unset. Lists are comma-separated. A DURATION is written as in Go, such as 300ms or 1h30m. A boolean flag is off unless a default is shown; turn one off with --FLAG=false.',
    ),
    ...flagSections(flagGroups, Object.keys(idleFlags)),
    wrap(
      'Exit codes: 0 stopped, 1 invalid configuration or failure, 2 usage error. After SIGTERM, SIGINT or SIGHUP, the member shuts down and exits by that signal.',
    ),
  );
}
