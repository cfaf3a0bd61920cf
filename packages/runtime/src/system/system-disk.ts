import { constants } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { pathNames, systemError } from '../disk.js';
import type { Disk, DiskFile } from '../disk.js';
import type { Logger } from '../logger.js';
import { PaddedFile } from './padded-file.js';
import { isLockName, lockFolder } from './folder-lock.js';
import { syncDirectory } from './sync-directory.js';

/**
 * `O_DSYNC`, which makes each write durable. On platforms other than Linux, the flag is missing or leaves data in the
 * drive's cache.
 */
const durableFlag = process.platform === 'linux' ? constants.O_DSYNC : undefined;
const isWindows = process.platform === 'win32';
/** Windows cannot truncate a file that is open for appending, so there each append looks up the end of the file. */
const growingFlags = constants.O_RDWR | constants.O_CREAT | (isWindows ? 0 : constants.O_APPEND);

/** Options of `createSystemDisk`. */
export interface SystemDiskOptions {
  /**
   * Whether appends of up to 16 KiB to a preallocated file (`OpenOptions.zerosAhead`) may run synchronously on the event
   * loop while recent writes were fast. This saves a round trip through the thread pool for each append. If the disk
   * stalls during such a write, the whole process is blocked until the write completes.
   * @default false
   */
  readonly inlineWrites?: boolean | undefined;
  /**
   * Receives one warning, the first time that the file system or the permissions do not allow a directory sync.
   * @default no warning
   */
  readonly logger?: Pick<Logger, 'warn'> | undefined;
}

/**
 * Creates a `Disk` on the directory `root` of the real file system. The directory must exist.
 * @example
 * ```ts
 * const disk = createSystemDisk('/var/lib/app');
 * const file = await disk.open('log', { durable: true });
 * await file.append(new TextEncoder().encode('entry'));
 * await file.close();
 * ```
 */
export function createSystemDisk(root: string, { inlineWrites = false, logger }: SystemDiskOptions = {}): Disk {
  const at = (path: string) => join(root, ...pathNames(path));
  let hasWarned = false;
  const warnOnce: Logger['warn'] = (message, fields) => {
    if (!hasWarned) logger?.warn(message, fields);
    hasWarned = true;
  };
  return {
    lock: () => lockFolder(root),
    open: async (path, { durable = false, zerosAhead = 0 } = {}) => {
      // Windows would open a directory too.
      if (isWindows && (await stat(at(path)).catch(() => undefined))?.isDirectory()) throw systemError('EISDIR', path);
      if (durable && zerosAhead > 0) return PaddedFile.open(at(path), { durableFlag, zerosAhead, inlineWrites });
      const isOneStep = durable && durableFlag !== undefined;
      const handle = await open(at(path), isOneStep ? growingFlags | durableFlag : growingFlags);
      return new SystemFile(handle, durable && !isOneStep);
    },
    list: async (folder) => (await readdir(at(folder))).filter((name) => !isLockName(name)).sort(),
    makeFolder: async (path) => void (await mkdir(at(path), { recursive: true })),
    rename: async (from, to) => rename(at(from), at(to)),
    remove: async (path) => rm(at(path), { recursive: true, force: true }),
    syncFolder: async (path) => syncDirectory(at(path), { logger: { warn: warnOnce } }),
  };
}

class SystemFile implements DiskFile {
  readonly #handle: FileHandle;
  readonly #syncsAppends: boolean;
  #closed: Promise<void> | undefined;

  constructor(handle: FileHandle, syncsAppends: boolean) {
    this.#handle = handle;
    this.#syncsAppends = syncsAppends;
  }

  async size(): Promise<number> {
    return (await this.#handle.stat()).size;
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(length);
    let filled = 0;
    while (filled < length) {
      const { bytesRead } = await this.#handle.read(bytes, filled, length - filled, offset + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return bytes.subarray(0, filled);
  }

  async append(bytes: Uint8Array): Promise<void> {
    for (let start = 0; start < bytes.length;) {
      const position = isWindows ? await this.size() : null;
      start += (await this.#handle.write(bytes, start, bytes.length - start, position)).bytesWritten;
    }
    if (this.#syncsAppends) await this.sync();
  }

  truncate(size: number): Promise<void> {
    return this.#handle.truncate(size);
  }

  sync(): Promise<void> {
    return this.#handle.datasync();
  }

  close(): Promise<void> {
    this.#closed ??= this.#handle.close();
    return this.#closed;
  }
}
