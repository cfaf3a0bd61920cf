import { readdir, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';

/** The available bytes of a directory's file system. */
export async function freeBytesAt(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder);
  return bavail * bsize;
}

/**
 * Checks that the disk has space for a second copy of the directory. RocksDB would notice a full disk only partway
 * through a compaction, and then reject all further writes.
 * @throws Error with code `ENOSPC`
 */
export async function checkRoom(folder: string, freeBytes: (folder: string) => Promise<number>): Promise<void> {
  // RocksDB may delete a file after it has been listed.
  const sizeOf = (name: string): Promise<number> =>
    stat(join(folder, name)).then(
      ({ size }) => size,
      () => 0,
    );
  const sizes = await Promise.all((await readdir(folder)).map(sizeOf));
  const needed = sizes.reduce((sum, size) => sum + size, 0);
  const free = await freeBytes(folder);
  if (free >= needed) return;
  const message = `no space left on device: ${needed} bytes may be needed for new tables, ${free} are free`;
  throw Object.assign(new Error(message), { code: 'ENOSPC' });
}
