import { namesIn } from '@tikv-client/raft-node/internal';
import { createSystemDisk } from '@tikv-client/runtime';

/** The folder of RocksDB in a data directory. */
export const engineFolder = 'engine';

const dataFile = /^\d+\.(sst|log|blob)$/;
const otherFile = /^(CURRENT|IDENTITY|LOCK|SESSION_ID|LOG(\.old\.\d+)?|(MANIFEST|OPTIONS)-\d+|(OPTIONS-)?\d+\.dbtmp)$/;

/** Whether RocksDB writes files of this name. */
export function isEngineFile(name: string): boolean {
  return dataFile.test(name) || otherFile.test(name);
}

/** Whether a folder holds a RocksDB database, or a part of its data. */
export async function hasDatabase(folder: string): Promise<boolean> {
  return (await namesIn(createSystemDisk(folder), '')).some((name) => name === 'CURRENT' || dataFile.test(name));
}
