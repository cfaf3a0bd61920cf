import { etcdMessageOf } from '@tikv-client/etcd-server/internal/cli';
import { StorageError } from '@tikv-client/raft-node';

/** The remedy for a data directory that etcd itself wrote. */
const importHint =
  'import the data into an empty directory with `etcd-raft snapshot restore ETCD_DIR/member/snap/db --skip-hash-check --data-dir DIR`';

/** Returns an error's message, with the remedy if the data directory is etcd's. */
export function directoryProblem(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return isEtcdDirectoryError(error) ? `${error.message}, and ${importHint}` : error.message;
}

/** Like `directoryProblem`, with etcd's text for a missing file. */
export function startProblem(error: unknown): string {
  return isEtcdDirectoryError(error) ? directoryProblem(error) : etcdMessageOf(error);
}

function isEtcdDirectoryError(error: unknown): boolean {
  return error instanceof StorageError && error.code === 'foreign' && error.file === 'member';
}
