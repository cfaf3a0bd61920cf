type Listener = Parameters<AbortSignal['addEventListener']>[1];

/**
 * A lightweight `AbortSignal` that is also its own controller.
 *
 * It is much cheaper to create than Node's `AbortController`. Use it only internally: Node APIs such as
 * `AbortSignal.any` require a native signal.
 */
export class PlainAbortSignal implements AbortSignal {
  /** Whether `abort` has been called. */
  aborted = false;
  /** The reason passed to `abort`. */
  reason: unknown = undefined;
  /** Exists only to satisfy the `AbortSignal` type, and is never called. Use `addEventListener`. */
  onabort: AbortSignal['onabort'] = null;
  readonly #listeners: Listener[] = [];

  /**
   * Aborts the signal and notifies each listener once. An error from a listener is rethrown in a microtask, as an
   * uncaught exception.
   */
  abort(reason: unknown): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    this.dispatchEvent(new Event('abort'));
  }

  /** Throws `reason` if the signal is aborted. */
  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  /** Adds a listener for the `abort` event. The event type and any options are ignored. */
  addEventListener(_type: 'abort', listener: Listener): void {
    if (!this.#listeners.includes(listener)) this.#listeners.push(listener);
  }

  /** Removes a listener. */
  removeEventListener(_type: 'abort', listener: Listener): void {
    const index = this.#listeners.indexOf(listener);
    if (index >= 0) this.#listeners.splice(index, 1);
  }

  /** Calls each listener once and removes it. */
  dispatchEvent(event: Event): boolean {
    // A listener may remove another one that has not been called yet.
    for (let listener = this.#listeners.shift(); listener !== undefined; listener = this.#listeners.shift()) {
      try {
        if (typeof listener === 'function') listener(event);
        else listener.handleEvent(event);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
    return true;
  }
}
