/**
 * Rethrows an error from a user's callback as an uncaught exception, so that the rest of the current read is still
 * processed.
 */
export function throwLater(error: unknown): void {
  process.nextTick(() => {
    throw error;
  });
}
