import { boolean, flagSections, helpText, text, wrap } from '@tikv-client/etcd-server/internal/cli';

const clusters = {
  from: text('URL,...', 'Client URLs of the source cluster.', 'http://127.0.0.1:2379'),
  to: text('URL,...', 'Client URLs of the destination cluster.', 'http://127.0.0.1:2379'),
  delete: boolean('Delete keys that exist only on the destination.'),
};
const authentication = {
  'from-user': text('NAME:PASSWORD', 'User with the root role on the source, if authentication is enabled there.'),
  'to-user': text('NAME:PASSWORD', 'User with the root role on the destination, if authentication is enabled there.'),
  passwords: text(
    'FILE',
    'Passwords for the copied users, one NAME:PASSWORD per line. The API does not expose passwords, so users that are not listed get a random one.',
  ),
};
const tls = {
  cacert: text('FILE', "CA certificates that verify both clusters (PEM). Default: Node's trusted roots"),
  cert: text('FILE', 'Client certificate for both clusters (PEM).'),
  key: text('FILE', 'Private key of the client certificate (PEM).'),
};

/** The flags of `etcd-raft migrate`. */
export const migrateFlagTable = { ...clusters, ...authentication, ...tls };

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
  ...flagSections({ Clusters: clusters, Authentication: authentication, TLS: tls }),
  wrap(
    'An https:// URL uses TLS, and an http:// URL uses plain text. An address without a scheme uses TLS if --cacert, --cert or --key is set.',
  ),
  `Exit codes:
  0  The destination has the same keys as the source, and all of its leases, roles and users.
  1  The destination has extra keys and --delete is not set, the source kept changing, or an error
     occurred.
  2  Usage error.`,
);
