import type { Logger } from '@tikv-client/runtime';

/** The parts of the process that a command uses. */
export interface CommandProcess {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly writeOut: (text: string) => void;
  readonly writeError: (text: string) => void;
  /** Resolves when the process is asked to stop. */
  readonly stopped: Promise<'signal'>;
  /** Sends Node's warnings and uncaught exceptions to a handler, instead of printing them. */
  readonly onUnexpected: (handler: (message: string, fatal: boolean) => void) => void;
  /**
   * Notifies the service manager of readiness. Resolves with a log message, or `undefined` if there is no such manager.
   */
  readonly notifyReady: () => Promise<string | undefined>;
  /** Tunes V8's garbage collector for serving. Absent if the command does not own the process. */
  readonly tuneGc?: (logger: Logger) => void;
}
