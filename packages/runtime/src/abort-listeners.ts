import { CallSet } from './call-map.js';

/** A function, or an object with a method, that is called once when a signal aborts. */
export type AbortListener = (() => void) | { handleEvent(): void };

const groups = new WeakMap<AbortSignal, ListenerGroup>();

/**
 * Calls `listener` when `signal` aborts. It does nothing if the signal is undefined or already aborted.
 *
 * Use it for a signal that many calls may share. It takes constant time, whereas `addEventListener` searches all of a
 * signal's listeners, which makes a burst of calls quadratic. The signal itself gets only one listener.
 */
export function addAbortListener(signal: AbortSignal | undefined, listener: AbortListener): void {
  if (signal === undefined || signal.aborted) return;
  let group = groups.get(signal);
  if (group === undefined) {
    group = new ListenerGroup(signal);
    groups.set(signal, group);
    signal.addEventListener('abort', group);
  }
  group.listeners.add(listener);
}

/** Removes a listener of `addAbortListener` in constant time. After the last one, nothing is left on the signal. */
export function removeAbortListener(signal: AbortSignal | undefined, listener: AbortListener): void {
  if (signal !== undefined) groups.get(signal)?.remove(listener);
}

class ListenerGroup {
  readonly listeners = new CallSet<AbortListener>();
  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  remove(listener: AbortListener): void {
    this.listeners.delete(listener);
    if (this.listeners.size > 0) return;
    groups.delete(this.#signal);
    this.#signal.removeEventListener('abort', this);
  }

  handleEvent(): void {
    for (const listener of this.listeners) {
      this.remove(listener);
      try {
        if (typeof listener === 'function') listener();
        else listener.handleEvent();
      } catch (error) {
        // As in `EventTarget`, the error is uncaught and the other listeners still run.
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}
