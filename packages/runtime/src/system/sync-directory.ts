import { open } from 'node:fs/promises';
import type { Logger } from '../logger.js';

/** The environment of `syncDirectory`, which tests can replace. */
export interface SyncDirectoryDeps {
  /** Opens the directory. @default `open` of `node:fs/promises` */
  readonly open?:
    | ((path: string, flags: 'r' | 'r+') => Promise<{ sync(): Promise<void>; close(): Promise<void> }>)
    | undefined;
  /** The operating system. @default process.platform */
  readonly platform?: string | undefined;
  /** Receives a warning if the sync is skipped. @default no warning */
  readonly logger?: Pick<Logger, 'warn'> | undefined;
}

/** Some file systems cannot sync a directory, and a directory can be writable without being readable. */
const unsupported = new Set(['EACCES', 'EINVAL', 'EISDIR', 'ENOTSUP', 'EPERM']);

/**
 * Makes creations, renames and removals within a directory durable. The sync is skipped if the file system or the
 * directory's permissions do not allow it. Other failures, such as `EIO` and `ENOENT`, are Node's system errors.
 */
export async function syncDirectory(path: string, deps: SyncDirectoryDeps = {}): Promise<void> {
  try {
    // Windows syncs only a handle with write access. Other systems do not open a directory for writing.
    const directory = await (deps.open ?? open)(path, (deps.platform ?? process.platform) === 'win32' ? 'r+' : 'r');
    try {
      await directory.sync();
    } finally {
      await directory.close();
    }
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!unsupported.has(code)) throw error;
    deps.logger?.warn('cannot sync a directory; a power failure can lose its newest files', { path, code });
  }
}
