import type { OrderedEngine } from '@tikv-client/engine';
import { copyFile, mkdtemp, open, readdir, rm, stat, truncate } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { SyncedFile } from '../src/log-sync.js';
import { openRocksDbEngine } from '../src/open-rocksdb-engine.js';
import type { RocksDbEngineOptions } from '../src/open-rocksdb-engine.js';

interface Machine {
  readonly folder: string;
  /** The synced length of each WAL file. */
  readonly synced: Map<string, number>;
  readonly options: Omit<RocksDbEngineOptions, 'path'>;
}

/**
 * Engines with simulated power failures, which keep only the synced part of the WAL. RocksDB syncs its other files
 * itself.
 */
export class RocksDbMachines {
  readonly #machines = new Map<OrderedEngine, Machine>();
  readonly #folders: string[] = [];
  /** The simulated free disk space. */
  freeBytes = Infinity;

  async open(options: Machine['options'] = {}): Promise<OrderedEngine> {
    return this.#open(await this.#newFolder(), options);
  }

  folderOf(engine: OrderedEngine): string {
    return this.#machines.get(engine)!.folder;
  }

  /** Reopens the directory of a closed engine. */
  openAgain(engine: OrderedEngine, options: Machine['options'] = {}): Promise<OrderedEngine> {
    return this.#open(this.folderOf(engine), options);
  }

  /**
   * Opens the data that survives a power failure. The caller must still close the old engine, which cannot affect the
   * copy.
   */
  readonly powerFailure = async (engine: OrderedEngine): Promise<OrderedEngine> => {
    const { folder, synced, options } = this.#machines.get(engine)!;
    for (;;) {
      const before = await describeFolder(folder);
      const left = await this.#newFolder();
      for (const name of await readdir(folder)) {
        if (name === 'LOCK') continue;
        await copyFile(join(folder, name), join(left, name)).catch(ignoreMissing);
        if (name.endsWith('.log')) await truncate(join(left, name), synced.get(name) ?? 0).catch(ignoreMissing);
      }
      // RocksDB can flush its WAL to tables at any time. A copy that overlaps a flush is inconsistent, so retry it.
      if ((await describeFolder(folder)) === before) return this.#open(left, options);
    }
  };

  async removeAll(): Promise<void> {
    for (const folder of this.#folders.splice(0)) await rm(folder, { recursive: true });
  }

  async #open(folder: string, options: Machine['options']): Promise<OrderedEngine> {
    const synced = new Map<string, number>();
    const openToSync = async (path: string, flags: string): Promise<SyncedFile> => {
      const file = await open(path, flags);
      return {
        async datasync() {
          const { size } = await file.stat();
          await file.datasync();
          synced.set(basename(path), size);
        },
        close: () => file.close(),
      };
    };
    const engine = await openRocksDbEngine(
      { ...options, path: folder },
      { openToSync, freeBytes: () => Promise.resolve(this.freeBytes) },
    );
    this.#machines.set(engine, { folder, synced, options });
    return engine;
  }

  async #newFolder(): Promise<string> {
    const folder = await mkdtemp(join(tmpdir(), 'engine-rocksdb-'));
    this.#folders.push(folder);
    return folder;
  }
}

async function describeFolder(folder: string): Promise<string> {
  const files = await Promise.all(
    (await readdir(folder)).map(async (name) => {
      const found = await stat(join(folder, name)).catch(ignoreMissing);
      return `${name} ${found?.size}`;
    }),
  );
  return files.join();
}

function ignoreMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
}
