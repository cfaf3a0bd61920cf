import type { Logger } from '@tikv-client/runtime';

/** Receives the warnings about skipped directory syncs. */
export type SyncLogger = Pick<Logger, 'warn'>;

/** Passes on only the first warning, so that a command warns once for all of its directories. */
export function warnOnce(warn: Logger['warn']): SyncLogger {
  let hasWarned = false;
  return {
    warn(message, fields) {
      if (!hasWarned) warn(message, fields);
      hasWarned = true;
    },
  };
}
