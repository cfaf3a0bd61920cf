import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { ConfigError } from '@tikv-client/errors';
import { engineFamilies } from '@tikv-client/etcd-server';
import { StorageError } from '@tikv-client/raft-node';
import { namesIn } from '@tikv-client/raft-node/internal';
import { createSystemDisk } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';

/** The storage engines for a member's keys. */
export const engineNames = ['memory', 'rocksdb'] as const;
export type EngineName = (typeof engineNames)[number];

/**
 * The size of RocksDB's memtable: half of the engine's default. The store's keys are revisions, which are written in
 * ascending order, so smaller tables cause little more compaction.
 */
const writeBufferBytes = 16 * 1024 * 1024;

/** RocksDB's messages for a lock that is held by another process, by this one, and on Windows. It has no error code. */
const heldLock = /While lock file:|lock hold by current process|Failed to create lock file:/;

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

export function isEngineName(name: string): name is EngineName {
  return (engineNames as readonly string[]).includes(name);
}

/**
 * Opens a member's engine. `folder` is used only by RocksDB.
 * @throws ConfigError if RocksDB cannot be loaded
 * @throws StorageError if another process has locked the folder, or the data is incomplete or belongs to the other engine
 */
export async function openEngine(name: EngineName, folder: string): Promise<OrderedEngine> {
  if (name === 'memory') {
    if (await hasDatabase(folder)) {
      throw new StorageError('foreign', `the keys of this member are in RocksDB (${folder}): use that engine`);
    }
    return createMemoryEngine({ families: engineFamilies, packValues: true });
  }
  const rocksdb = await loadRocksDb();
  // RocksDB would create an empty database, and delete the tables as unused.
  if ((await hasDatabase(folder)) && !(await createSystemDisk(folder).list('')).includes('CURRENT')) {
    const message = `${folder} holds data of RocksDB, but its file CURRENT is missing: put it back, or replace the member`;
    throw new StorageError('corrupt', message, { file: folder });
  }
  try {
    return await rocksdb.openRocksDbEngine({ path: folder, families: engineFamilies, writeBufferBytes });
  } catch (cause) {
    const reason = messageOf(cause);
    if (heldLock.test(reason)) {
      throw new StorageError('in-use', 'another process uses the data directory', { cause });
    }
    throw new StorageError('failed', `RocksDB could not be opened: ${reason}`, { file: folder, cause });
  }
}

async function loadRocksDb() {
  let rocksdb;
  try {
    rocksdb = await import('@tikv-client/engine-rocksdb');
  } catch (cause) {
    throw new ConfigError('engine', `"rocksdb" needs the package @tikv-client/engine-rocksdb: ${messageOf(cause)}`);
  }
  const reason = rocksdb.rocksDbUnavailable();
  if (reason !== undefined) throw new ConfigError('engine', `RocksDB cannot be loaded here: ${reason}`);
  return rocksdb;
}
