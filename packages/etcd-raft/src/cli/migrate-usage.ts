import { helpSection, helpText, wrap } from '@tikv-client/etcd-server/internal/cli';

const commands = `Usage:
  etcd-raft migrate --from URL,... [--to URL,...] [flags]
  etcd-raft migrate --to URL,... [--from URL,...] [flags]`;

/** The short usage that follows a command-line error. */
export const migrateUsageLine = helpText(commands, 'Run "etcd-raft migrate --help" for the flags.');

/** The output of `etcd-raft migrate --help`. */
export const migrateUsage = helpText(
  commands,
  wrap(
    'Copy keys, leases, roles and users from one running etcd or etcd-raft cluster to another, through the etcd API. Revisions and history are not copied. Run the command again to resume after an interruption, or to copy later changes. It reads no environment variables.',
  ),
  helpSection('Clusters', [
    ['--from URL,...  (default: http://127.0.0.1:2379)', 'Client URLs of the source cluster.'],
    ['--to URL,...  (default: http://127.0.0.1:2379)', 'Client URLs of the destination cluster.'],
    ['--delete', 'Delete keys that exist only on the destination.'],
  ]),
  helpSection('Authentication', [
    ['--from-user NAME:PASSWORD', 'User with the root role on the source, if authentication is enabled there.'],
    ['--to-user NAME:PASSWORD', 'User with the root role on the destination, if authentication is enabled there.'],
    [
      '--passwords FILE',
      'Passwords for the copied users, one NAME:PASSWORD per line. The API does not expose passwords, so users that are not listed get a random one.',
    ],
  ]),
  helpSection('TLS', [
    ['--cacert FILE', "CA certificates that verify both clusters (PEM). Default: Node's trusted roots"],
    ['--cert FILE', 'Client certificate for both clusters (PEM).'],
    ['--key FILE', 'Private key of the client certificate (PEM).'],
  ]),
  wrap(
    'An https:// URL uses TLS, and an http:// URL uses plain text. An address without a scheme uses TLS if --cacert, --cert or --key is set.',
  ),
  `Exit codes:
  0  The destination has the same keys as the source, and all of its leases, roles and users.
  1  The destination has extra keys and --delete is not set, the source kept changing, or an error
     occurred.
  2  Usage error.`,
);
