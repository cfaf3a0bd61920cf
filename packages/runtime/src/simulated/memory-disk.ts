import { pathNames, systemError } from '../disk.js';
import type { Disk, DiskFile, DiskLock, OpenOptions } from '../disk.js';
import type { Random } from '../random.js';
import { FolderTree } from './folder-tree.js';
import type { MemoryFile } from './memory-file.js';

/** The name of a disk operation, as passed to `MemoryDiskOptions.before`. */
export type DiskStep = 'lock' | 'open' | 'list' | 'makeFolder' | 'rename' | 'remove' | 'syncFolder' | FileStep;
type FileStep = 'size' | 'read' | 'append' | 'truncate' | 'sync';

/** Options of a `MemoryDisk`. */
export interface MemoryDiskOptions {
  /**
   * A hook that runs before each operation, to inject faults. If it throws, the operation fails. If it returns a
   * promise, the operation waits for it. A failed append leaves half of its data in the file, as on a full disk.
   * `bytes` is the size that the operation reads, appends or truncates to.
   */
  readonly before?: ((step: DiskStep, path: string, bytes: number) => void | Promise<void>) | undefined;
}

/** An in-memory `Disk` that can simulate failures, crashes and corruption. */
export class MemoryDisk implements Disk {
  readonly #options: MemoryDiskOptions;
  #tree = new FolderTree();
  #locked = false;
  #crashed = false;

  constructor(options: MemoryDiskOptions = {}) {
    this.#options = options;
  }

  /**
   * Simulates a crash, and returns the disk that the next process would find.
   *
   * With `random` it is a power failure. Synced data survives, and any part of the rest may be lost: appended bytes may
   * be missing, cut short or zeroed from some point on, a truncation may be undone, and creations, renames and removals
   * may be undone, latest first. Without `random` only the process dies, and everything written survives.
   *
   * Afterwards this disk and its files fail with code `EIO`, and its lock is released.
   */
  crash(random?: Random): MemoryDisk {
    this.#crashed = true;
    const next = new MemoryDisk(this.#options);
    next.#tree = this.#tree.survivor(random);
    return next;
  }

  /**
   * Silently flips one random bit in one of the files. Returns its location, or `undefined` if the disk has no data.
   */
  rot(random: Random): { readonly path: string; readonly offset: number } | undefined {
    const files = this.#tree.files().filter(({ file }) => file.size > 0);
    const struck = files[random.below(Math.max(files.length, 1))];
    if (struck === undefined) return undefined;
    const offset = random.below(struck.file.size);
    struck.file.flipBit(offset, random.below(8));
    return { path: struck.path, offset };
  }

  /** Takes the disk's lock. See {@link Disk.lock}. */
  async lock(): Promise<DiskLock> {
    await this.#step('lock', '');
    if (this.#locked) throw systemError('ELOCKED', 'the disk is locked by another owner');
    this.#locked = true;
    let held = true;
    const release = async () => {
      if (held) this.#locked = false;
      held = false;
    };
    return { release };
  }

  /** Opens a file, creating it if necessary. Its directory must exist. */
  async open(path: string, { durable = false, zerosAhead = 0 }: OpenOptions = {}): Promise<DiskFile> {
    const names = pathNames(path);
    await this.#step('open', path);
    const file = this.#tree.file(names, path);
    if (durable) file.zerosAhead = zerosAhead;
    return new MemoryDiskFile(file, durable, (step, bytes) => this.#step(step, path, bytes));
  }

  /** Returns the sorted names in a directory. `''` is the root. */
  async list(path: string): Promise<string[]> {
    const names = pathNames(path);
    await this.#step('list', path);
    return this.#tree.names(names, path);
  }

  /** Creates a directory and its parents. */
  async makeFolder(path: string): Promise<void> {
    const names = pathNames(path);
    await this.#step('makeFolder', path);
    this.#tree.makeFolder(names, path);
  }

  /** Renames a file atomically, replacing any file at `to`. */
  async rename(from: string, to: string): Promise<void> {
    const [source, target] = [pathNames(from), pathNames(to)];
    await this.#step('rename', from);
    this.#tree.rename(source, target, from, to);
  }

  /** Removes a file, or a directory with its contents, if it exists. */
  async remove(path: string): Promise<void> {
    const names = pathNames(path);
    await this.#step('remove', path);
    this.#tree.remove(names, path);
  }

  /** Makes creations, renames and removals within a directory survive `crash`. */
  async syncFolder(path: string): Promise<void> {
    const names = pathNames(path);
    await this.#step('syncFolder', path);
    this.#tree.sync(names, path);
  }

  async #step(step: DiskStep, path: string, bytes = 0): Promise<void> {
    this.#assertNotCrashed();
    await this.#options.before?.(step, path, bytes);
    this.#assertNotCrashed();
  }

  #assertNotCrashed(): void {
    if (this.#crashed) throw systemError('EIO', 'the machine has crashed');
  }
}

class MemoryDiskFile implements DiskFile {
  readonly #file: MemoryFile;
  readonly #syncsAppends: boolean;
  readonly #step: (step: FileStep, bytes?: number) => Promise<void>;
  #closed = false;

  constructor(file: MemoryFile, syncsAppends: boolean, step: (step: FileStep, bytes?: number) => Promise<void>) {
    this.#file = file;
    this.#syncsAppends = syncsAppends;
    this.#step = step;
  }

  async size(): Promise<number> {
    await this.#begin('size');
    return this.#file.size;
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    await this.#begin('read', length);
    return this.#file.read(offset, length);
  }

  async append(bytes: Uint8Array): Promise<void> {
    const own = new Uint8Array(bytes);
    try {
      await this.#begin('append', own.length);
    } catch (error) {
      if (!this.#closed) this.#file.append(own.subarray(0, own.length >>> 1));
      throw error;
    }
    this.#file.append(own);
    if (this.#syncsAppends) await this.sync();
  }

  async truncate(size: number): Promise<void> {
    await this.#begin('truncate', size);
    this.#file.truncate(size);
  }

  async sync(): Promise<void> {
    try {
      await this.#begin('sync');
    } catch (error) {
      this.#file.syncFailed();
      throw error;
    }
    this.#file.sync();
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#file.zerosAhead = 0;
  }

  async #begin(step: FileStep, bytes?: number): Promise<void> {
    if (this.#closed) throw systemError('EBADF', 'the file is closed');
    await this.#step(step, bytes);
  }
}
