import { setMaxListeners } from 'node:events';

/**
 * Removes Node's limit of ten listeners from a signal, which a caller may share among many calls. Returns the same
 * signal.
 */
export function shareSignal(signal: AbortSignal): AbortSignal {
  // Not for what only looks like a signal.
  if (signal instanceof EventTarget) setMaxListeners(0, signal);
  return signal;
}
