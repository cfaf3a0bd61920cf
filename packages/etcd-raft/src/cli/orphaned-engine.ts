import { missingIdentity } from '@tikv-client/raft-node/internal';
import { join } from 'node:path';
import { engineFolder, hasDatabase } from '../engine/engine-files.js';
import { readAppliedIndex } from '../engine/open-engine.js';

/**
 * Rejects a data directory in which only RocksDB's data is left of a member. A restored member could not start on it.
 * The empty database that a failed first start leaves is harmless.
 * @throws StorageError
 */
export async function assertNoOrphanedEngine(dataDir: string): Promise<void> {
  const folder = join(dataDir, engineFolder);
  if ((await hasDatabase(folder)) && (await readAppliedIndex(folder)) > 0n) throw missingIdentity(`${engineFolder}/`);
}
