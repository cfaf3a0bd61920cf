import { setMaxListeners } from 'node:events';

/**
 * Removes Node's limit of ten listeners from a signal, which a caller may share among many calls. Returns the same
 * signal.
 */
export function shareSignal(signal: AbortSignal): AbortSignal {
  // `setMaxListeners` rejects signals that are not native.
  if (signal instanceof EventTarget) setMaxListeners(0, signal);
  return signal;
}
