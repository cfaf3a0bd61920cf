import { flagSections, helpSection, helpText, wrap } from '@tikv-client/etcd-server/internal/cli';
import { flagGroups, ignoredFlags } from './flags.js';

const commands = helpSection('Usage', [
  ['etcd-tikv --pd HOST:PORT,... [flags]', "Run a front end that serves etcd's API from a TiKV cluster."],
  ['etcd-tikv [flags]', 'Try it on an embedded cluster, whose data is lost when the process exits.'],
  ['etcd-tikv snapshot restore FILE --pd HOST:PORT,... [flags]', 'Load a snapshot of etcd into a new store.'],
  ['etcd-tikv --version', 'Print the version.'],
  ['etcd-tikv --help', 'Print all flags.'],
]);

/** The short usage that follows a command-line error. */
export const usageLine = helpText(commands);

/** Returns the output of `etcd-tikv --help`. */
export function usage(): string {
  return helpText(
    commands,
    wrap(
      'Every flag below can also be an environment variable, such as ETCD_PD for --pd. A flag overrides its variable. An empty variable counts as unset, but an empty ETCD_PD is an error. Lists are comma-separated. A DURATION is written as in Go, such as 300ms or 1h30m. A boolean flag is off unless a default is shown; turn one off with --FLAG=false. A member is a front end that is connected to the store.',
    ),
    ...flagSections(flagGroups, ignoredFlags),
    wrap(
      'Exit codes: 0 stopped, 1 invalid configuration or failure, 2 usage error. After SIGTERM, SIGINT or SIGHUP, the front end shuts down and exits by that signal.',
    ),
  );
}
