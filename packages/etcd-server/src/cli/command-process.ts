/** The process as a command sees it. */
export interface CommandProcess {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly writeOut: (text: string) => void;
  readonly writeError: (text: string) => void;
  /** Resolves when the process is asked to stop. */
  readonly stopped: Promise<'signal'>;
  /** Who is told of warnings of Node and of errors that nobody caught, instead of printing them. */
  readonly onUnexpected: (tell: (message: string, fatal: boolean) => void) => void;
  /** Tells whoever has started the process that it serves now. Resolves with a line for the log, or undefined where nobody waits for that. */
  readonly tellReady: () => Promise<string | undefined>;
}
