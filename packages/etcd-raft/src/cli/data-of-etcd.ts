import { StorageError } from '@tikv-client/raft-node';

/** What to do with a data directory of etcd itself. */
const wayFromEtcd =
  'import the data into an empty directory with `etcd-raft snapshot restore ETCD_DIR/member/snap/db --skip-hash-check --data-dir DIR`';

/** What is wrong with a data directory, and the way out where it is one of etcd. */
export function directoryProblem(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const isOfEtcd = error instanceof StorageError && error.code === 'foreign' && error.file === 'member';
  return isOfEtcd ? `${error.message}, and ${wayFromEtcd}` : error.message;
}
