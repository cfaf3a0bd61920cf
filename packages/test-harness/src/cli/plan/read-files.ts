import { accessSync, constants } from 'node:fs';
import { readPasswordFile, readTextFile, TextFileError } from '@tikv-client/text-file';
import type { TextFileOptions } from '@tikv-client/text-file';
import { UsageError } from '../usage-error.js';

/**
 * The limits for reading `--json` results and recordings, which can be very large. V8 cannot hold a string of much more
 * than this size.
 */
export const resultLimits: TextFileOptions = { maxBytes: 500 * 2 ** 20, syntax: 'json' };

/** Reads a file that the user named. Throws UsageError, whose message starts with `prefix`. */
export function readUserFile(prefix: string, file: string, options: TextFileOptions): string {
  return asUsageError(prefix, () => readTextFile(file, options));
}

/** Reads the file of `--password-file`, or of another such flag. Throws UsageError. */
export function readPassword(file: string, flag = '--password-file'): string {
  return asUsageError(`${flag}: `, () => readPasswordFile(file));
}

/** Reads the file of `--ca`, `--cert` or `--key`. Throws UsageError. */
export function readPem(flag: 'ca' | 'cert' | 'key', file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const text = readUserFile(`--${flag}: `, file, { maxBytes: 4 * 2 ** 20 });
  if (!text.includes('-----BEGIN ')) throw new UsageError(`--${flag}: ${file} is not a PEM file`);
  return text;
}

/** Checks that the file of a flag can be read, and returns its name. Throws UsageError. */
export function assertReadable(flag: string, file: string | undefined): string | undefined {
  try {
    if (file !== undefined) accessSync(file, constants.R_OK);
    return file;
  } catch (cause) {
    throw new UsageError(`${flag}: ${file} cannot be read (${(cause as NodeJS.ErrnoException).code})`, { cause });
  }
}

function asUsageError(prefix: string, read: () => string): string {
  try {
    return read();
  } catch (error) {
    throw error instanceof TextFileError ? new UsageError(`${prefix}${error.message}`, { cause: error }) : error;
  }
}
