import {
  boolean,
  bumpOf,
  flagSections,
  helpSection,
  helpText,
  isTrue,
  onlyFile,
  parseSubcommand,
  text,
  UsageError,
  wrap,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, Flag } from '@tikv-client/etcd-server/internal/cli';
import { resolveFrontEndOptions } from '../front-end/front-end-options.js';
import type { FrontEndSettings } from '../front-end/front-end-options.js';
import { parsePdFlag } from './cluster-flag.js';
import { flagTable } from './flags.js';

const { flags: serverFlags } = flagTable;

/** The flags of `etcd-tikv snapshot restore`. */
export const restoreFlags = {
  pd: {
    ...serverFlags.pd,
    help: 'The TiKV cluster: the addresses of its PD servers, or a connection URL. Required, except with --check.',
  },
  store: { ...serverFlags.store, help: 'Name of the store to create.' },
  check: boolean("Verify the file and the store's limits, without connecting to TiKV."),
  'bump-revision': text(
    'NUMBER',
    'Amount to add to the revision, so that it exceeds every revision that clients have seen. Requires --mark-compacted.',
    '0',
  ),
  'mark-compacted': boolean('Compact at the bumped revision, which ends older watches. Requires --bump-revision.'),
  'cluster-id': text(
    'ID',
    'Cluster ID of the store, in decimal, or in hexadecimal after 0x. The term then also continues above the old one. Default: a random ID',
  ),
  'skip-hash-check': boolean('Accept a file without a valid checksum, such as member/snap/db of a stopped etcd.'),
  'max-command-bytes': {
    ...serverFlags['max-command-bytes'],
    help: 'The value of this flag on the front ends. A lease with more keys than it allows is rejected.',
  },
} satisfies Record<string, Flag>;

const commands = helpSection('Usage', [
  [
    'etcd-tikv snapshot restore FILE --pd HOST:PORT,... [flags]',
    'Load a snapshot of etcd, etcd-raft or etcd-tikv into a new store. After an interruption, run it again.',
  ],
]);

/** The short usage that follows a command-line error. */
export const restoreUsageLine = helpText(commands);

/** The output of `etcd-tikv snapshot --help`. */
export const restoreUsage = helpText(
  commands,
  ...flagSections({ Flags: restoreFlags }),
  wrap(
    'ETCD_PD, ETCD_STORE and ETCD_MAX_COMMAND_BYTES apply as they do to a front end. To save a snapshot, run etcdctl snapshot save. Exit codes: 0 success, 1 failure, 2 usage error.',
  ),
);

/** The validated arguments of a restore. */
export interface RestoreConfig extends Pick<FrontEndSettings, 'maxCommandBytes' | 'store' | 'tikv'> {
  readonly file: string;
  readonly bump: number;
  readonly clusterId: bigint | undefined;
  /** Whether a file without a valid checksum is accepted. */
  readonly isTrusted: boolean;
  /** Whether the file is only checked. */
  readonly isCheck: boolean;
}

const variables = ['ETCD_PD', 'ETCD_STORE', 'ETCD_MAX_COMMAND_BYTES'];
/** Long enough to outlast the election of a region's leader, because a failed restore starts from the beginning. */
const tikvTimeoutMs = 60_000;

/** Parses the arguments after `snapshot restore`. @throws FlagError, ConfigError */
export function restoreConfig(args: readonly string[], environment: CommandProcess['environment']): RestoreConfig {
  const known = Object.fromEntries(variables.map((name) => [name, environment[name]]));
  const { values, positionals } = parseSubcommand(restoreFlags, args, known);
  const file = onlyFile(positionals);
  if (file === '-') throw new UsageError('FILE cannot be standard input; save the snapshot to a file first');
  const isCheck = isTrue(values.check);
  const pd = values.pd.trim();
  if (pd === '' && !isCheck) throw new UsageError('--pd is required');
  // A check connects to no cluster, and takes only the limits from these options.
  const cluster = parsePdFlag(pd || 'unused:2379');
  const { maxCommandBytes, store, tikv } = resolveFrontEndOptions({
    tikv: cluster,
    store: values.store,
    maxCommandBytes: Number(values['max-command-bytes']),
  });
  return {
    file,
    tikv: { ...tikv, txn: { ...tikv.txn, timeoutMs: tikvTimeoutMs } },
    store,
    maxCommandBytes,
    bump: bumpOf(values['bump-revision'], isTrue(values['mark-compacted'])),
    clusterId: clusterIdOf(values['cluster-id']),
    isTrusted: isTrue(values['skip-hash-check']),
    isCheck,
  };
}

function clusterIdOf(written: string): bigint | undefined {
  if (written === '') return undefined;
  const id = /^(?:\d+|0x[\da-f]+)$/i.test(written) ? BigInt(written) : 0n;
  if (id > 0n && id < 2n ** 64n) return id;
  throw new UsageError(
    `--cluster-id must be a nonzero 64-bit number, in decimal or in hexadecimal after 0x, got ${JSON.stringify(written)}`,
  );
}
