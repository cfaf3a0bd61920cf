import { helpSection, helpText, wrap } from '@tikv-client/etcd-server/internal/cli';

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
  helpSection('Flags of save', [
    [
      '--endpoints URL,...  (default: 127.0.0.1:2379)',
      'Member to save. Only the first endpoint is used. An endpoint without a scheme uses TLS if --cacert, --cert or --key is set.',
    ],
    ['--user NAME:PASSWORD', 'User with the root role, if authentication is enabled.'],
    ['--cacert FILE', "CA certificates that verify the member (PEM). Default: Node's trusted roots"],
    ['--cert FILE', 'Client certificate (PEM).'],
    ['--key FILE', 'Private key of the client certificate (PEM).'],
    [
      '--data-dir DIR',
      'Data directory of a stopped member to save, which may be damaged. Its files are not changed. Ignored if --endpoints, --user, --cacert, --cert or --key is set.',
    ],
    ['--wal-dir DIR', "Directory of the stopped member's write-ahead log. Default: inside the data directory"],
    ['--accept-data-loss', 'Save a data directory even if its files show that acknowledged writes may be lost.'],
  ]),
  helpSection('Flags of restore', [
    ['--check', 'Verify FILE, print the memory that its data needs, and write nothing.'],
    [
      '--replace',
      'Replace the data of a stopped member in --data-dir and --wal-dir. The old data is kept, and its paths are printed.',
    ],
    ['--name NAME  (default: default)', 'Name of the restored member.'],
    ['--data-dir DIR', 'Data directory to create. Default: NAME.etcd, where NAME is the value of --name'],
    ['--wal-dir DIR', 'Directory for the write-ahead log. Default: inside the data directory'],
    [
      '--initial-advertise-peer-urls URL,...  (default: http://localhost:2380)',
      'URLs at which other members reach the restored member.',
    ],
    [
      '--initial-cluster NAME=URL,...',
      'Names and peer URLs of all members of the new cluster. Default: only this member',
    ],
    [
      '--initial-cluster-state STATE  (default: new)',
      'Accepted so that the flags of the server can be reused. A restore always creates a new cluster.',
    ],
    [
      '--initial-cluster-token TOKEN  (default: etcd-cluster)',
      'Token that distinguishes the new cluster from others with the same peer URLs.',
    ],
    [
      '--bump-revision N',
      "Add N to the snapshot's revision, so that it exceeds every revision that clients have seen. Requires --mark-compacted.",
    ],
    [
      '--mark-compacted',
      'Mark all history before the bumped revision as compacted, so that watchers read the keys again. Requires --bump-revision.',
    ],
  ]),
  helpSection('Flags of status', [
    ['-w, --write-out FORMAT  (default: simple)', 'Output format: simple, json, table or fields.'],
  ]),
  helpSection('Flags of restore and status', [
    [
      '--skip-hash-check',
      'Accept a file without a checksum, such as member/snap/db in the data directory of a stopped etcd.',
    ],
  ]),
  'Exit codes: 0 success, 1 failure, 2 usage error.',
);
