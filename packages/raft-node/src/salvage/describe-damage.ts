import { StorageError } from '../model/storage-error.js';

/** Describes an error that shows damage to `path`. Rethrows any other, such as a missing permission or a newer format. */
export function describeDamage(path: string, error: unknown): string {
  if (error instanceof StorageError && error.code === 'corrupt') return error.message;
  if (error instanceof Error && 'code' in error && error.code === 'EIO') return `${path}: ${error.message}`;
  throw error;
}
