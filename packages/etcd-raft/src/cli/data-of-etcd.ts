import { DamagedDataError } from '@tikv-client/engine';
import { etcdMessageOf } from '@tikv-client/etcd-server/internal/cli';
import { StorageError } from '@tikv-client/raft-node';
import { restoreMarker } from '@tikv-client/raft-node/internal';

/** The remedy for a data directory that etcd itself wrote. */
const importHint =
  'import the data into an empty directory with `etcd-raft snapshot restore ETCD_DIR/member/snap/db --skip-hash-check --data-dir DIR`';

const rescueHint =
  'If the data is damaged and the other members have a quorum, replace this member. If no healthy member is left, save the data with `etcd-raft snapshot save FILE --data-dir DIR`, and restore FILE';

/** Returns an error's message, with the remedy if the data directory is etcd's. */
export function directoryProblem(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return isEtcdDirectoryError(error) ? `${error.message}, and ${importHint}` : error.message;
}

/** Like `directoryProblem`, with etcd's text for a missing file, and with the remedy for damaged data. */
export function startProblem(error: unknown): string {
  if (mayBeDamage(error)) return `${etcdMessageOf(error)}. ${rescueHint}`;
  return isEtcdDirectoryError(error) ? directoryProblem(error) : etcdMessageOf(error);
}

function mayBeDamage(error: unknown): boolean {
  if (!(error instanceof StorageError)) return DamagedDataError.is(error);
  // RocksDB does not tell a damaged database from its other failures to open.
  return (error.code === 'corrupt' || error.code === 'failed') && error.file !== restoreMarker;
}

function isEtcdDirectoryError(error: unknown): boolean {
  return error instanceof StorageError && error.code === 'foreign' && error.file === 'member';
}
