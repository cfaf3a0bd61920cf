import { addAbortListener, removeAbortListener } from './abort-listeners.js';
import type { Clock } from './clock.js';

/** Implements `Clock.sleep` with `setTimer`. It leaves no listener or timer behind. */
export function sleepOn(clock: Pick<Clock, 'setTimer'>, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(signal.reason);
      return;
    }
    const onAbort = () => {
      timer.cancel();
      reject(signal?.reason);
    };
    const timer = clock.setTimer(ms, () => {
      removeAbortListener(signal, onAbort);
      resolve();
    });
    addAbortListener(signal, onAbort);
  });
}
