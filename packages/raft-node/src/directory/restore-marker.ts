import type { Disk } from '@tikv-client/runtime';
import { StorageError } from '../model/storage-error.js';

/**
 * A file that marks an unfinished restore. Without this file, a directory whose restore was interrupted would look
 * empty, and a member would start there with no data.
 */
export const restoreMarker = 'restoring';

/** Runs `restore` with a durable marker in the data directory. The marker stays unless `restore` succeeds. */
export async function withRestoreMarker(disk: Disk, restore: () => Promise<unknown>): Promise<void> {
  await (await disk.open(restoreMarker)).close();
  await disk.syncFolder('');
  await restore();
  await disk.remove(restoreMarker);
}

export async function hasRestoreMarker(disk: Disk): Promise<boolean> {
  return (await disk.list('')).includes(restoreMarker);
}

/** Checks a data directory that has no member. @throws StorageError `corrupt` if a restore into it has not finished */
export async function assertNoUnfinishedRestore(disk: Disk): Promise<void> {
  if (!(await hasRestoreMarker(disk))) return;
  const advice = 'restore the snapshot again, or empty the directory to start without its data';
  throw new StorageError('corrupt', `a restore into the data directory has not finished: ${advice}`, {
    file: restoreMarker,
  });
}
