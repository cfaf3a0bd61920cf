import { readPasswordFile, readTextFile, TextFileError } from '@tikv-client/text-file';
import type { TextFileOptions } from '@tikv-client/text-file';
import { UsageError } from './io.js';

/** Results and recordings grow with the run. V8 cannot hold a string of much more than this. */
export const resultLimits: TextFileOptions = { maxBytes: 500 * 2 ** 20, syntax: 'json' };

/** Reads a file that the user named. Throws UsageError, whose message starts with `prefix`. */
export function readUserFile(prefix: string, file: string, options: TextFileOptions): string {
  return asUsageError(prefix, () => readTextFile(file, options));
}

/** Reads the file of `--password-file`. Throws UsageError. */
export function readPassword(file: string): string {
  return asUsageError('--password-file: ', () => readPasswordFile(file));
}

/** Reads the file of `--ca`, `--cert` or `--key`. Throws UsageError. */
export function readPem(flag: 'ca' | 'cert' | 'key', file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const text = readUserFile(`--${flag}: `, file, { maxBytes: 4 * 2 ** 20 });
  if (!text.includes('-----BEGIN ')) throw new UsageError(`--${flag}: ${file} is not a PEM file`);
  return text;
}

function asUsageError(prefix: string, read: () => string): string {
  try {
    return read();
  } catch (error) {
    throw error instanceof TextFileError ? new UsageError(`${prefix}${error.message}`, { cause: error }) : error;
  }
}
