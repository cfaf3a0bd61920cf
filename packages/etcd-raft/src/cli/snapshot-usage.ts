import { boolean, flagSections, helpSection, helpText, text, wrap } from '@tikv-client/etcd-server/internal/cli';
import type { Flag } from '@tikv-client/etcd-server/internal/cli';

/** A switch that accepts any value, because scripts may pass one such as `no` to turn it off. */
const lenientSwitch = (help: string): Flag => text('', help, 'false');

const save = {
  endpoints: text(
    'URL,...',
    'Member to save. Only the first endpoint is used. An endpoint without a scheme uses TLS if --cacert, --cert or --key is set.',
    '127.0.0.1:2379',
  ),
  user: text('NAME:PASSWORD', 'User with the root role, if authentication is enabled.'),
  cacert: text('FILE', "CA certificates that verify the member (PEM). Default: Node's trusted roots"),
  cert: text('FILE', 'Client certificate (PEM).'),
  key: text('FILE', 'Private key of the client certificate (PEM).'),
  'data-dir': text(
    'DIR',
    'Data directory of a stopped member to save, which may be damaged. Its files are not changed. Ignored if --endpoints, --user, --cacert, --cert or --key is set.',
  ),
  'wal-dir': text('DIR', "Directory of the stopped member's write-ahead log. Default: inside the data directory"),
  'accept-data-loss': boolean('Save a data directory even if its files show that acknowledged writes may be lost.'),
};
const restore = {
  check: boolean('Verify FILE, print the memory that its data needs, and write nothing.'),
  replace: boolean(
    'Replace the data of a stopped member in --data-dir and --wal-dir. The old data is kept, and its paths are printed.',
  ),
  name: text('NAME', 'Name of the restored member.', 'default'),
  'data-dir': text('DIR', 'Data directory to create. Default: NAME.etcd, where NAME is the value of --name'),
  'wal-dir': text('DIR', 'Directory for the write-ahead log. Default: inside the data directory'),
  'initial-advertise-peer-urls': text(
    'URL,...',
    'URLs at which other members reach the restored member.',
    'http://localhost:2380',
  ),
  'initial-cluster': text(
    'NAME=URL,...',
    'Names and peer URLs of all members of the new cluster. Default: only this member',
  ),
  'initial-cluster-state': text(
    'STATE',
    'Accepted so that the flags of the server can be reused. A restore always creates a new cluster.',
    'new',
  ),
  'initial-cluster-token': text(
    'TOKEN',
    'Token that distinguishes the new cluster from others with the same peer URLs.',
    'etcd-cluster',
  ),
  'bump-revision': text(
    'N',
    "Add N to the snapshot's revision, so that it exceeds every revision that clients have seen. Requires --mark-compacted.",
    '0',
  ),
  'mark-compacted': lenientSwitch(
    'Mark all history before the bumped revision as compacted, so that watchers read the keys again. Requires --bump-revision.',
  ),
};
const status = {
  'write-out': { ...text('FORMAT', 'Output format: simple, json, table or fields.', 'simple'), short: 'w' },
};
const reading = {
  'skip-hash-check': lenientSwitch(
    'Accept a file without a checksum, such as member/snap/db in the data directory of a stopped etcd.',
  ),
};

/** The flags of `etcd-raft snapshot`. Each action also accepts those of the others. */
export const snapshotFlagTable = { ...save, ...restore, ...status, ...reading };

const commands = helpSection('Usage', [
  ['etcd-raft snapshot save FILE [flags]', 'Save a snapshot of a running or stopped member to FILE.'],
  ['etcd-raft snapshot restore FILE [flags]', 'Create the data directory of one member of a new cluster from FILE.'],
  ['etcd-raft snapshot status FILE [flags]', 'Print the hash, revision, number of keys and size of FILE.'],
]);

/** The short usage that follows a command-line error. */
export const snapshotUsageLine = helpText(commands, 'Run "etcd-raft snapshot --help" for the flags.');

/** The output of `etcd-raft snapshot --help`. */
export const snapshotUsage = helpText(
  commands,
  wrap('Snapshots of etcd and of etcd-raft have the same format. These commands read no environment variables.'),
  ...flagSections({
    'Flags of save': save,
    'Flags of restore': restore,
    'Flags of status': status,
    'Flags of restore and status': reading,
  }),
  'Exit codes: 0 success, 1 failure, 2 usage error.',
);
