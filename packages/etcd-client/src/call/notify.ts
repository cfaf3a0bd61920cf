/** Calls a user's listener. What it throws becomes an uncaught exception, and does not unwind the client's own code. */
export function notify<Args extends unknown[]>(listener: (...args: Args) => void, ...args: Args): void {
  try {
    listener(...args);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
