import type { TikvClientDeps } from 'tikv-client';
import type { CommandFiles } from './files.js';

/** An output stream of the command. */
export interface CommandOutput {
  /** Writes a chunk. The command awaits the result, which provides backpressure. Reject with code `EPIPE` if the reader is gone. */
  write(chunk: string | Uint8Array): Promise<void> | void;
  /** Whether the stream is a terminal. @default false */
  readonly isTerminal?: boolean | undefined;
}

/** The environment in which the command runs. Certificates and named pipes are on the real file system. */
export interface CommandIo {
  /** The standard input. It is read only by `put --stdin` and `restore -`. */
  readonly stdin: AsyncIterable<Uint8Array>;
  /** The stream for results. */
  readonly stdout: CommandOutput;
  /** The stream for errors, warnings and progress. */
  readonly stderr: CommandOutput;
  /** The environment variables. The command reads `TIKV_URL`. @default none */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  /** Interrupts the command, as Ctrl-C does. */
  readonly signal?: AbortSignal | undefined;
  /** The version that `--version` prints. @default 'unknown' */
  readonly version?: string | undefined;
  /** The clock, transport and other dependencies of the command's client. @default the system's */
  readonly deps?: TikvClientDeps | undefined;
  /** The file system that holds dump files. @default node:fs/promises */
  readonly files?: CommandFiles | undefined;
}
