/** An open, append-only file. */
export interface DiskFile {
  /** Returns the size of the file in bytes. */
  size(): Promise<number>;
  /** Reads up to `length` bytes starting at `offset`. Returns fewer at the end of the file. */
  read(offset: number, length: number): Promise<Uint8Array>;
  /** Appends all of `bytes`. Wait for one append to complete before starting the next. */
  append(bytes: Uint8Array): Promise<void>;
  /** Truncates the file to `size` bytes. */
  truncate(size: number): Promise<void>;
  /**
   * Makes all earlier appends and truncations durable. After a rejection the durable contents are unknown, and a later
   * `sync` does not repair that: read the file again.
   */
  sync(): Promise<void>;
  /** Closes the file. Idempotent. */
  close(): Promise<void>;
}

/** Options of `Disk.open`. */
export interface OpenOptions {
  /**
   * Whether each append is durable when it resolves. Such an append fails as `sync` does. It takes one system call
   * where `append` and `sync` take two.
   * @default false
   */
  readonly durable?: boolean | undefined;
  /**
   * The number of zero bytes to preallocate after the end of a durable file that grows in small steps. Most appends
   * then leave the file's length unchanged, which saves metadata and journal writes. `size` does not count the zeros
   * and `close` removes them, but they remain in a file that was not closed.
   * @default 0
   */
  readonly zerosAhead?: number | undefined;
}

/** An exclusive lock on a `Disk`. */
export interface DiskLock {
  /** Releases the lock. Idempotent. */
  release(): Promise<void>;
}

/**
 * A directory of files, with the operations that a write-ahead log or a storage engine needs.
 *
 * Paths are relative and use `/` as the separator. A path that leaves the directory causes a `RangeError`. Other
 * failures are Node's system errors, with a `code` such as `ENOENT`.
 */
export interface Disk {
  /**
   * Takes an advisory lock on the whole directory, until it is released or the process exits for any reason. Rejects
   * with code `ELOCKED` while another owner holds it, in this process or another.
   */
  lock(): Promise<DiskLock>;
  /** Opens a file, creating it if necessary. Its directory must exist. */
  open(path: string, options?: OpenOptions): Promise<DiskFile>;
  /** Returns the sorted names in a directory. `''` is the root. */
  list(folder: string): Promise<string[]>;
  /** Creates a directory and its parents. */
  makeFolder(path: string): Promise<void>;
  /** Renames a file atomically, replacing any file at `to`. The change is durable after `syncFolder`. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file, or a directory with its contents. Does nothing if the path does not exist. */
  remove(path: string): Promise<void>;
  /** Makes creations, renames and removals within a folder durable, if the file system can sync a folder. */
  syncFolder(path: string): Promise<void>;
}

/** Splits a path into its components. Throws a `RangeError` if it is absolute or could leave the root directory. */
export function pathNames(path: string): string[] {
  if (path === '') return [];
  const names = path.split('/');
  if (
    names.some((name) => name === '' || name === '.' || name === '..' || name.includes('\\') || name.includes('\0'))
  ) {
    throw new RangeError(`path must be relative and stay inside the root directory, got ${JSON.stringify(path)}`);
  }
  return names;
}

/** Creates an error shaped like Node's system errors, with a `code` for callers to compare. */
export function systemError(code: string, what: string): Error {
  return Object.assign(new Error(`${code}: ${what}`), { code });
}
