import { InvalidArgumentError } from '@tikv-client/errors';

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

/** Adds a user's listener to a set, and returns a function that removes it. */
export function subscribe<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  if (typeof listener !== 'function') throw InvalidArgumentError.of('listener', 'a function', listener);
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
