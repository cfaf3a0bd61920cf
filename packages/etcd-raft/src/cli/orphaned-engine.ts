import { EtcdStore } from '@tikv-client/etcd-server';
import { missingIdentity } from '@tikv-client/raft-node/internal';
import { systemClock } from '@tikv-client/runtime';
import { join } from 'node:path';
import { engineFolder, hasDatabase, openEngine } from '../member/open-engine.js';

/**
 * Rejects a data directory in which only RocksDB's data is left of a member. A restored member could not start on it.
 * The empty database that a failed first start leaves is harmless.
 * @throws StorageError
 */
export async function assertNoOrphanedEngine(dataDir: string): Promise<void> {
  const folder = join(dataDir, engineFolder);
  if (!(await hasDatabase(folder))) return;
  const engine = await openEngine('rocksdb', folder);
  try {
    const { appliedIndex } = await EtcdStore.open({ clock: systemClock, engine });
    if (appliedIndex > 0n) throw missingIdentity(`${engineFolder}/`);
  } finally {
    await engine.close();
  }
}
