import { open, stat } from 'node:fs/promises';

/** The part of Node's `FileHandle` that the command uses. */
export interface CommandFile {
  /** Reads from the current position. */
  read(buffer: Uint8Array, offset: number, length: number, position: null): Promise<{ readonly bytesRead: number }>;
  /** Writes at `position`, possibly fewer than `length` bytes. */
  write(
    buffer: Uint8Array,
    offset: number,
    length: number,
    position: number,
  ): Promise<{ readonly bytesWritten: number }>;
  /** Cuts the file to `length` bytes. */
  truncate(length: number): Promise<void>;
  /** Sets the permission bits. */
  chmod(mode: number): Promise<void>;
  /** Returns the size in bytes, the permission bits and, where files have one, the inode number. */
  stat(): Promise<{ readonly size: number; readonly mode: number; readonly ino?: number }>;
  /** Makes what was written durable. */
  sync(): Promise<void>;
  /** Closes the file. */
  close(): Promise<void>;
}

/** The part of `node:fs/promises` that the command uses for dump files. Errors have Node's `code`, such as `ENOENT`. */
export interface CommandFiles {
  /** Describes a path, following symbolic links. */
  stat(path: string): Promise<{
    readonly size: number;
    readonly ino?: number;
    isFile(): boolean;
    isDirectory(): boolean;
    isFIFO(): boolean;
  }>;
  /**
   * Opens a file. The command also opens a directory to sync it, with `r` or on Windows with `r+`. It skips the sync
   * if that fails with `EISDIR`.
   */
  open(path: string, flags: 'r' | 'r+' | 'wx', mode?: number): Promise<CommandFile>;
}

/** The real file system. */
export const systemFiles: CommandFiles = { open, stat };

/** What file operations need from a command's context. */
export interface FileAccess {
  readonly files: CommandFiles;
  readonly signal: AbortSignal;
}

const chunkBytes = 2 ** 18;

/** Reads a file from its start. */
export async function* readChunks({ files, signal }: FileAccess, path: string): AsyncGenerator<Uint8Array, void> {
  const file = await files.open(path, 'r');
  try {
    for (;;) {
      signal.throwIfAborted();
      const chunk = Buffer.allocUnsafeSlow(chunkBytes);
      const { bytesRead } = await file.read(chunk, 0, chunkBytes, null);
      if (bytesRead === 0) return;
      yield chunk.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}
