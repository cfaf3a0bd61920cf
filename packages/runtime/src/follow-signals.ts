import { addAbortListener, removeAbortListener } from './abort-listeners.js';

/** A combined signal, as returned by `followSignals`. */
export interface FollowingSignal {
  /** The signal that aborts when any of the followed signals does. */
  readonly signal: AbortSignal;
  /** Removes all listeners from the followed signals. Idempotent. */
  readonly release: () => void;
}

/**
 * Creates a signal that aborts when the first of `others` does, with the same reason.
 *
 * Unlike `AbortSignal.any`, it can be released. Node keeps an entry on each source of `AbortSignal.any` for the
 * source's lifetime, so a long-lived signal would grow with every call.
 */
export function followSignals(...others: readonly (AbortSignal | undefined)[]): FollowingSignal {
  const controller = new AbortController();
  const releases: (() => void)[] = [];
  const release = (): void => {
    for (const forget of releases.splice(0)) forget();
  };
  for (const other of others) {
    if (other === undefined) continue;
    if (other.aborted) {
      release();
      controller.abort(other.reason);
      break;
    }
    const onAbort = (): void => {
      release();
      controller.abort(other.reason);
    };
    addAbortListener(other, onAbort);
    releases.push(() => removeAbortListener(other, onAbort));
  }
  return { signal: controller.signal, release };
}
