import { syncDirectory } from '@tikv-client/runtime';
import { randomBytes } from 'node:crypto';
import { open, rename, rm, stat } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { SyncLogger } from './sync-warning.js';

/** Lets `write` fill a new file of mode 0600, which then replaces `path` atomically. No other file is touched. */
export async function replaceFile(
  path: string,
  logger: SyncLogger,
  write: (file: FileHandle, unfinished: string) => Promise<void>,
): Promise<void> {
  const existing = await stat(path, { bigint: true }).catch(() => undefined);
  if (existing?.isFile() === false) throw new Error(`${path} is not a regular file`);
  const unfinished = `${path}.${randomBytes(4).toString('hex')}.part`;
  const file = await open(unfinished, 'wx', 0o600).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
    throw new Error(`the directory ${dirname(path)} does not exist`, { cause: error });
  });
  try {
    await write(file, unfinished);
    await file.sync();
    await rename(unfinished, path);
    await syncDirectory(dirname(path), { logger });
  } finally {
    await file.close();
    await rm(unfinished, { force: true });
  }
}
