import type { Disk } from '@tikv-client/runtime';
import { StorageError } from '../model/storage-error.js';

/**
 * A file that marks an unfinished restore. Without this file, a directory whose restore was interrupted would look
 * empty, and a member would start there with no data.
 */
const marker = 'restoring';

/** Runs `restore` with a durable marker in the data directory. The marker stays unless `restore` succeeds. */
export async function withRestoreMarker(disk: Disk, restore: () => Promise<void>): Promise<void> {
  await (await disk.open(marker)).close();
  await disk.syncFolder('');
  await restore();
  await disk.remove(marker);
}

/** Checks a data directory that has no member. @throws StorageError `corrupt` if a restore into it has not finished */
export async function assertNoUnfinishedRestore(disk: Disk): Promise<void> {
  if (!(await disk.list('')).includes(marker)) return;
  const advice = 'restore the snapshot again, or empty the directory to start without its data';
  throw new StorageError('corrupt', `a restore into the data directory has not finished: ${advice}`, { file: marker });
}
