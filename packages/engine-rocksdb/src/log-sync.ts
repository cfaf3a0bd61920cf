import { syncDirectory } from '@tikv-client/runtime';
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { RocksDbDatabase } from './binding.js';

/** A file or directory that is open only to be synced. */
export interface SyncedFile {
  /** Syncs the contents to disk. */
  datasync(): Promise<void>;
  /** Closes the descriptor. */
  close(): Promise<void>;
}

type OpenToSync = (path: string, flags: 'r' | 'r+') => Promise<SyncedFile>;

export function syncFolder(path: string, openFile: OpenToSync = open): Promise<void> {
  return syncDirectory(path, {
    open: async (folder, flags) => {
      const directory = await openFile(folder, flags);
      return { sync: () => directory.datasync(), close: () => directory.close() };
    },
  });
}

/**
 * Syncs RocksDB's write-ahead log, for which the binding has no call. A completed write has already reached the
 * operating system, so syncing the file through a separate descriptor is enough.
 */
export class LogSync {
  readonly #db: Pick<RocksDbDatabase, 'currentWalFile'>;
  readonly #folder: string;
  readonly #open: OpenToSync;
  /** The number of the newest WAL file that was synced. */
  #number = 0;
  #file: SyncedFile | undefined;
  #running: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;

  constructor(db: Pick<RocksDbDatabase, 'currentWalFile'>, folder: string, openFile: OpenToSync = open) {
    this.#db = db;
    this.#folder = folder;
    this.#open = openFile;
  }

  /** Resolves when all earlier writes are on disk. Calls made during a sync share the next one. */
  sync(): Promise<void> {
    this.#next ??= this.#running.then(() => {
      this.#next = undefined;
      this.#running = this.#sync();
      return this.#running;
    });
    return this.#next;
  }

  async close(): Promise<void> {
    await this.#running.catch(() => undefined);
    await this.#file?.close();
    this.#file = undefined;
  }

  async #sync(): Promise<void> {
    const { path, number } = await this.#db.currentWalFile();
    if (number === this.#number) {
      await this.#file?.datasync();
      return;
    }
    // RocksDB may have deleted this file. Windows can list a deleted file while it is open, and cannot open it again.
    await this.#file?.close();
    this.#file = undefined;
    // RocksDB has switched to a new WAL file. Earlier files may not be flushed to tables yet, so sync them too.
    for (const name of await readdir(this.#folder)) {
      const found = Number(/^(\d+)\.log$/.exec(name)?.[1] ?? -1);
      if (found >= this.#number && found <= number) await this.#syncOnce(join(this.#folder, name));
    }
    await syncFolder(this.#folder, this.#open);
    this.#file = await this.#openIfThere(join(this.#folder, path));
    this.#number = number;
  }

  async #syncOnce(path: string): Promise<void> {
    const file = await this.#openIfThere(path);
    try {
      await file?.datasync();
    } finally {
      await file?.close();
    }
  }

  /** A missing file is fine: RocksDB deletes a WAL file only once its writes are in synced tables. */
  async #openIfThere(path: string): Promise<SyncedFile | undefined> {
    try {
      // Windows syncs only a handle with write access.
      return await this.#open(path, 'r+');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    }
  }
}
