import { addAbortListener, removeAbortListener } from './abort-listeners.js';
import type { Clock } from './clock.js';
import type { CallLimits } from './deadline.js';

type WaitingClock = Pick<Clock, 'monotonic' | 'setTimer'>;
type Limits = Pick<CallLimits, 'deadline'> & { readonly signal?: AbortSignal | undefined };

/**
 * Waits for shared work within one caller's limits. Rejects with the result of `late` at the deadline, or with
 * `signal.reason` when aborted. The work itself continues, and a later failure is not an unhandled rejection.
 */
export function waitWithin<T>(work: Promise<T>, clock: WaitingClock, limits: Limits, late: () => Error): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const release = onEnd(clock, limits, reject, late);
    // A rejection after the deadline or abort is handled here and ignored.
    work.then(resolve, reject).finally(release);
  });
}

/**
 * Runs work that accepts a signal but no deadline. Its signal aborts with the caller's, or with the result of `late` at
 * the deadline. Always waits for the work, and settles as it does.
 */
export async function runWithin<T>(
  work: (signal: AbortSignal) => Promise<T>,
  clock: WaitingClock,
  limits: Limits,
  late: () => Error,
): Promise<T> {
  limits.signal?.throwIfAborted();
  const controller = new AbortController();
  const release = onEnd(clock, limits, (reason) => controller.abort(reason), late);
  try {
    return await work(controller.signal);
  } finally {
    release();
  }
}

/** Like `runWithin`, but rejects as soon as the work's signal aborts, even if the work ignores it. */
export function raceWithin<T>(
  work: (signal: AbortSignal) => T | Promise<T>,
  clock: WaitingClock,
  limits: Limits,
  late: () => Error,
): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    limits.signal?.throwIfAborted();
    const controller = new AbortController();
    const fail = (reason: unknown): void => {
      reject(reason as Error);
      controller.abort(reason);
    };
    const release = onEnd(clock, limits, fail, late);
    try {
      // V8's async stack traces continue here only if `resolve` is the work's single handler.
      void Promise.resolve(work(controller.signal)).then(resolve, reject).then(release);
    } catch (error) {
      release();
      throw error;
    }
  });
}

/**
 * Calls `end` once, at the deadline or on abort, unless the returned function is called first. It leaves no timer or
 * listener behind.
 */
function onEnd(clock: WaitingClock, limits: Limits, end: (reason: unknown) => void, late: () => Error): () => void {
  const { deadline, signal } = limits;
  if (signal?.aborted === true) {
    end(signal.reason);
    return () => {};
  }
  const onAbort = (): void => {
    release();
    end(signal?.reason);
  };
  const onDeadline = (): void => {
    release();
    end(late());
  };
  // A call without a deadline needs no timer.
  const timer =
    deadline === Infinity ? undefined : clock.setTimer(Math.max(0, deadline - clock.monotonic()), onDeadline);
  addAbortListener(signal, onAbort);
  const release = (): void => {
    timer?.cancel();
    removeAbortListener(signal, onAbort);
  };
  return release;
}
