import { setMaxListeners } from 'node:events';

/**
 * Removes Node's limit of ten listeners from a signal, which a caller may share among many calls. Returns the same
 * signal.
 */
export function shareSignal(signal: AbortSignal): AbortSignal {
  try {
    if (signal instanceof EventTarget) setMaxListeners(0, signal);
  } catch {
    // Only native signals have a limit, and `setMaxListeners` rejects others. jsdom replaces `EventTarget` too.
  }
  return signal;
}
