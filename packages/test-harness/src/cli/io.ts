import type { Logger } from '@tikv-client/runtime';
import type { Secrets } from '@tikv-client/sql-session/internal';
import { TextFileError } from '@tikv-client/text-file';
import { ConfigError } from '../config/config-error.js';
import { RecordError } from '../data/key-values/record-error.js';
import { SelectionError } from '../run/tests/select-tests.js';
import { ServerStartError } from '../target/trouble/started-server.js';
import { UnreachableError } from '../target/unreachable-error.js';

/** What a command may use of its process. */
export interface CliIo {
  /** Writes a line to the output, which other programs may read. */
  readonly print: (line: string) => void;
  /** Writes a line for the person who waits. */
  readonly say: (line: string) => void;
  /** Where progress is drawn; absent where nobody looks. */
  readonly progress?: NodeJS.WriteStream | undefined;
  /** Written where somebody asked for a log. */
  readonly log?: Logger | undefined;
  /** Collects the command's secrets as they become known. */
  readonly secrets?: Secrets | undefined;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Aborted by the first SIGINT or SIGTERM. */
  readonly signal: AbortSignal;
  /** Somebody can be asked something. */
  readonly interactive: boolean;
}

/** Whether whoever called can put this right: its message is all there is to say, and the exit code is 2. */
export function isWrongCall(error: unknown): error is Error {
  return [UsageError, ConfigError, SelectionError, RecordError, TextFileError, UnreachableError, ServerStartError].some(
    (kind) => error instanceof kind,
  );
}

/** The call is wrong: one line that says how to do better, exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}
