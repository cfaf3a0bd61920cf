/** The structured fields of a log line. Values are printed unchanged, so the caller must redact secrets and keys. */
export type LogFields = Readonly<Record<string, unknown>>;

/**
 * A destination for log lines. Every library defaults to `silentLogger`. A pino logger needs a wrapper that swaps the
 * arguments.
 */
export interface Logger {
  /** Logs details that are useful only for debugging. */
  debug(message: string, fields?: LogFields): void;
  /** Logs a normal event. */
  info(message: string, fields?: LogFields): void;
  /** Logs a problem that the program can continue after. */
  warn(message: string, fields?: LogFields): void;
  /** Logs a failure. */
  error(message: string, fields?: LogFields): void;
}

/** A logger that discards every line. */
export const silentLogger: Logger = Object.freeze({
  debug() {},
  info() {},
  warn() {},
  error() {},
});

/** Wraps a logger so that it never throws. A line that cannot be logged is dropped, and the work that logs it goes on. */
export function guardedLogger(logger: Logger): Logger {
  const guarded =
    (level: keyof Logger) =>
    (...line: [message: string, fields?: LogFields]): void => {
      try {
        logger[level](...line);
      } catch {
        // There is nowhere else to report it.
      }
    };
  return { debug: guarded('debug'), info: guarded('info'), warn: guarded('warn'), error: guarded('error') };
}
