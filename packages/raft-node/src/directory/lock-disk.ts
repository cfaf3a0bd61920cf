import type { Disk, DiskLock } from '@tikv-client/runtime';
import { StorageError } from '../model/storage-error.js';

/**
 * Locks a disk. `what` names it in the error.
 * @throws StorageError `in-use`
 */
export async function lockDisk(disk: Disk, what: string): Promise<DiskLock> {
  try {
    return await disk.lock();
  } catch (cause) {
    if (!(cause instanceof Error && 'code' in cause && cause.code === 'ELOCKED')) throw cause;
    throw new StorageError('in-use', `another process uses ${what}`, { cause });
  }
}
