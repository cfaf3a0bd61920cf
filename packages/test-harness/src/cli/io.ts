import type { Logger } from '@tikv-client/runtime';
import type { Secrets } from '@tikv-client/sql-session/internal';

/** The parts of the process that a command may use. */
export interface CliIo {
  /** Writes a line to standard output. */
  readonly print: (line: string) => void;
  /** Writes a line to standard error. */
  readonly printStatus: (line: string) => void;
  /** The stream for live progress. Without it, none is shown. */
  readonly progress?: NodeJS.WriteStream | undefined;
  /** Standard output as a stream, where `demo` shows its progress. */
  readonly stdout?: NodeJS.WriteStream | undefined;
  /** Whether standard output has lost its reader. `print` then discards its lines. */
  readonly isOutputClosed?: (() => boolean) | undefined;
  /** The log of `--log-file`. */
  readonly log?: Logger | undefined;
  /** Collects the command's secrets as they become known. */
  readonly secrets?: Secrets | undefined;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The words with which the user's shell starts the demo. @default 'tikv-harness demo' */
  readonly demoLauncher?: string | undefined;
  /** Aborted by the first SIGINT, SIGTERM or SIGHUP, and by an uncaught error. */
  readonly signal: AbortSignal;
  /** Aborted by the first uncaught error, which is its reason. */
  readonly uncaught?: AbortSignal | undefined;
  /** Receives a function that repeats the report. The program calls it if an uncaught error follows the report. */
  readonly onReport?: ((reportAgain: () => Promise<unknown>) => void) | undefined;
  /** Whether the command may prompt the user. */
  readonly interactive: boolean;
}
