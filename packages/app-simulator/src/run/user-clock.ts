import { InvalidArgumentError } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';

/** Wraps a clock for the user's code. As in Node, a delay is at least 1 ms, so that a polling loop advances the time. */
export function userClock(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    nextTurn: (fn) => clock.nextTurn(fn),
    sleep: async (ms, signal) => clock.sleep(delayOf(ms), signal),
    setTimer: (ms, fn) => clock.setTimer(delayOf(ms), fn),
  };
}

function delayOf(ms: unknown): number {
  if (typeof ms === 'number' && !Number.isNaN(ms)) return Math.max(1, ms);
  throw InvalidArgumentError.of('ms', 'a number of milliseconds', ms);
}
