import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { messageOf } from '@tikv-client/runtime/internal';
import type { Values } from '../../config/setting.js';
import type { outputSettings } from '../../config/settings.js';
import { UsageError } from '../usage-error.js';

/** How to report a run: the files to write and the level of detail. */
export interface Outputs {
  readonly json?: string | undefined;
  readonly junit?: string | undefined;
  readonly report?: string | undefined;
  readonly verbose?: boolean | undefined;
  readonly showSql?: boolean | undefined;
}

/** Plans the outputs. Throws UsageError for a file that cannot be written, so that no run is wasted. */
export function planOutputs(values: Partial<Values<typeof outputSettings>>): Outputs {
  const files = { json: values['output.json'], junit: values['output.junit'], report: values['output.report'] };
  for (const [name, file] of Object.entries(files)) if (file !== undefined) assertWritable(`--${name}`, file);
  return { ...files, verbose: values['output.verbose'], showSql: values['output.showSql'] };
}

/**
 * Throws UsageError if `file` cannot be written. Creates its directory, but not the file itself, because an empty file
 * could be mistaken for a result.
 */
export function assertWritable(flag: string, file: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    const exists = existsSync(file);
    if (exists && statSync(file, { bigint: true }).isDirectory()) throw new Error('it is a directory');
    accessSync(exists ? file : dirname(file), constants.W_OK);
  } catch (cause) {
    throw new UsageError(`${flag}: ${file} cannot be written: ${messageOf(cause)}`, { cause });
  }
}
