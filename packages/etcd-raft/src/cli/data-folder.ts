import { mkdir, open, stat } from 'node:fs/promises';
import { dirname } from 'node:path';

const options = { mode: 0o700 };

/**
 * Creates a member's data directory and its parents with mode 0700. Other processes may create them concurrently. It
 * avoids Node's recursive `mkdir`, which loops forever where directories cannot be created, such as under /proc.
 */
export async function makeDataFolder(path: string): Promise<void> {
  if (await make(path)) return;
  const parent = dirname(path);
  if (parent !== path && !(await isFolder(parent))) await makeDataFolder(parent);
  if (!(await make(path))) await mkdir(path, options);
}

/** Returns false if the parent directory is missing. */
async function make(path: string): Promise<boolean> {
  try {
    await mkdir(path, options);
    await syncFolder(dirname(path));
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return false;
    if (code === 'EEXIST' && (await isFolder(path))) return true;
    throw error;
  }
}

/** Without this sync, a power failure can lose a new directory, including the files that were synced in it. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r').catch((error: NodeJS.ErrnoException) => {
    // A directory can be writable without being readable. It then cannot be opened, so skip the sync.
    if (error.code === 'EACCES') return undefined;
    throw error;
  });
  if (folder === undefined) return;
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

async function isFolder(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}
