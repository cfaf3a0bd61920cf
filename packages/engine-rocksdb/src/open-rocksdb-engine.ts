import { DamagedDataError } from '@tikv-client/engine';
import { mkdir, readdir, realpath } from 'node:fs/promises';
import { dirname } from 'node:path';
import { loadBinding } from './binding.js';
import { throwEngineError } from './engine-error.js';
import { checkRoom, freeBytesAt } from './free-space.js';
import { FamilyKeys } from './family-keys.js';
import { flushBatch } from './flush-batch.js';
import { LogSync, syncFolder } from './log-sync.js';
import type { SyncedFile } from './log-sync.js';
import { RocksDbEngine } from './rocksdb-engine.js';

/** The options of `openRocksDbEngine`. */
export interface RocksDbEngineOptions {
  /** The database's directory, which is created if necessary. Only one engine can have it open. */
  readonly path: string;
  /** The column families, at most 255. Existing families are kept even if they are not listed. @default ['default'] */
  readonly families?: readonly string[] | undefined;
  /** The size of a memtable in bytes. Up to twice as much is held in memory. @default 32 MiB */
  readonly writeBufferBytes?: number | undefined;
  /**
   * Opens an existing database without changing or locking its files. Writes fail. No other engine may have it open.
   * @default false
   */
  readonly readOnly?: boolean | undefined;
}

/** The file system operations of `openRocksDbEngine`, which tests can replace. */
export interface RocksDbEngineDeps {
  /** Opens a file or directory in order to sync it, with the `flags` of `fs.open`. @default the system's */
  readonly openToSync?: ((path: string, flags: 'r' | 'r+') => Promise<SyncedFile>) | undefined;
  /** Returns the free bytes of a directory's file system. @default the system's */
  readonly freeBytes?: ((folder: string) => Promise<number>) | undefined;
}

/**
 * Opens a database, or creates an empty one.
 *
 * @throws Error if RocksDB cannot be loaded (see `rocksDbUnavailable`), another engine has the directory open, or the
 * database is damaged
 * @example
 * ```ts
 * const engine = await openRocksDbEngine({ path: 'data' });
 * await engine.write(new WriteBatch().put(Buffer.from('a'), Buffer.from('1')), { durable: true });
 * await engine.close();
 * ```
 */
export async function openRocksDbEngine(
  { path, families: names = ['default'], writeBufferBytes = 32 * 1024 * 1024, readOnly = false }: RocksDbEngineOptions,
  { openToSync, freeBytes = freeBytesAt }: RocksDbEngineDeps = {},
): Promise<RocksDbEngine> {
  const RocksDb = loadBinding();
  // Within a process, RocksDB's lock compares only the text of paths. An absolute path also survives `chdir`.
  const folder = readOnly ? await realpath(path) : await makeFolder(path, openToSync);
  const files = await readdir(folder);
  // RocksDB would start a new database, in which the existing tables count as unused.
  if (!files.includes('CURRENT') && files.some((name) => /^\d+\.sst$/.test(name))) {
    throw new DamagedDataError(`${folder} holds tables of RocksDB, but its file CURRENT is missing`);
  }
  const db = new RocksDb(folder, { writeBufferSize: writeBufferBytes, maxBackgroundJobs: 2, readOnly });
  await db.ready().catch(throwEngineError);
  try {
    const read = db.read({ capacity: 1, autoDestroy: true });
    const written = read.get(FamilyKeys.listKey);
    read.tryFlush();
    const families = FamilyKeys.extended(await written.catch(throwEngineError), names);
    if (!readOnly) {
      const batch = db.write({ capacity: 1, autoDestroy: true });
      batch.tryPut(FamilyKeys.listKey, families.encode());
      await flushBatch(batch);
    }
    return new RocksDbEngine(db, new LogSync(db, folder, openToSync), families, () => checkRoom(folder, freeBytes));
  } catch (error) {
    await db.close();
    throw error;
  }
}

/** Creates a directory durably, and returns its real path. */
async function makeFolder(path: string, openToSync: RocksDbEngineDeps['openToSync']): Promise<string> {
  const firstCreated = await mkdir(path, { recursive: true });
  const folder = await realpath(path);
  // A power failure can lose a directory whose parent was never synced. An earlier run may have stopped before that sync.
  const top = firstCreated === undefined ? folder : await realpath(firstCreated);
  for (let at = folder; at.length >= top.length && at !== dirname(at); at = dirname(at)) {
    await syncFolder(dirname(at), openToSync);
  }
  return folder;
}
