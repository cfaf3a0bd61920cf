import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  statSync,
} from 'node:fs';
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

/** The first character of each flag's file: JSON, or XML and HTML. */
const firstCharacters = { '--json': '{', '--record': '{', '--junit': '<', '--report': '<' } as const;

/** Plans the outputs. Throws UsageError for a file that cannot be written, so that no run is wasted. */
export function planOutputs(values: Partial<Values<typeof outputSettings>>): Outputs {
  const files = { json: values['output.json'], junit: values['output.junit'], report: values['output.report'] };
  for (const name of ['json', 'junit', 'report'] as const) {
    const file = files[name];
    if (file !== undefined) assertWritable(`--${name}`, file);
  }
  return { ...files, verbose: values['output.verbose'], showSql: values['output.showSql'] };
}

/**
 * Throws UsageError if `file` cannot be written, or holds another format, as the first test in `run --json a.txt b.txt`
 * does. Creates its directory, but not the file itself, because an empty file could be mistaken for a result.
 */
export function assertWritable(flag: keyof typeof firstCharacters, file: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    const exists = existsSync(file);
    if (exists && statSync(file, { bigint: true }).isDirectory()) throw new Error('it is a directory');
    accessSync(exists ? file : dirname(file), constants.W_OK);
    if (exists && startsDifferently(file, firstCharacters[flag])) {
      throw new Error(`it is not an earlier output of ${flag}. Name another file, or delete this one`);
    }
  } catch (cause) {
    throw new UsageError(`${flag}: ${file} cannot be written: ${messageOf(cause)}`, { cause });
  }
}

/** False for an empty file, and for a pipe, a device or a link such as `/dev/stdout`. */
function startsDifferently(file: string, character: string): boolean {
  if (!lstatSync(file, { bigint: true }).isFile()) return false;
  const first = Buffer.alloc(1);
  const descriptor = openSync(file, 'r');
  try {
    return readSync(descriptor, first) === 1 && first.toString() !== character;
  } finally {
    closeSync(descriptor);
  }
}
