/**
 * Calls a user's listener. An error that it throws becomes an uncaught exception instead of unwinding the client's
 * code.
 */
export function notify<Args extends unknown[]>(listener: (...args: Args) => void, ...args: Args): void {
  try {
    listener(...args);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
