import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { systemError } from '../disk.js';
import type { DiskLock } from '../disk.js';

/** libuv's flags on Windows, which Node passes on but does not name: `UV_FS_O_EXLOCK` and `UV_FS_O_TEMPORARY`. */
const unshared = 0x1000_0000;
const deletedOnClose = 0x40;

type OpenFile = (path: string, flags: number) => Promise<{ close(): Promise<void> }>;

/**
 * Takes a lock on Windows, where Node has no Unix sockets, by opening a file without sharing. Windows closes and
 * deletes the file when the process exits.
 */
export async function lockFile(path: string, openFile: OpenFile = open): Promise<DiskLock> {
  const tryOpen = () =>
    openFile(path, constants.O_RDWR | constants.O_CREAT | unshared | deletedOnClose).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'EBUSY') return undefined;
      throw error;
    });
  const file = await tryOpen();
  if (file === undefined) throw systemError('ELOCKED', `${path} is held by another owner`);
  try {
    // A runtime that ignores the flags would let two processes write to one directory.
    const second = await tryOpen();
    await second?.close();
    if (second !== undefined) throw systemError('ENOTSUP', `${path} cannot be opened exclusively`);
  } catch (error) {
    await file.close();
    throw error;
  }
  let released: Promise<void> | undefined;
  return { release: () => (released ??= file.close()) };
}
