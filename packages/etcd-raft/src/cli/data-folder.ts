import { syncDirectory } from '@tikv-client/runtime';
import { mkdir, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { SyncLogger } from './sync-warning.js';

const options = { mode: 0o700 };

/**
 * Creates a member's data directory and its parents with mode 0700. Other processes may create them concurrently. It
 * avoids Node's recursive `mkdir`, which loops forever where directories cannot be created, such as under /proc.
 */
export async function makeDataFolder(path: string, logger?: SyncLogger): Promise<void> {
  if (await make(path, logger)) return;
  const parent = dirname(path);
  if (parent !== path && !(await isFolder(parent))) await makeDataFolder(parent, logger);
  if (!(await make(path, logger))) await mkdir(path, options);
}

/** Returns false if the parent directory is missing. */
async function make(path: string, logger: SyncLogger | undefined): Promise<boolean> {
  try {
    await mkdir(path, options);
    // Without this sync, a power failure can lose a new directory, including the files that were synced in it.
    await syncDirectory(dirname(path), { logger });
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return false;
    if (code === 'EEXIST' && (await isFolder(path))) return true;
    throw error;
  }
}

async function isFolder(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}
