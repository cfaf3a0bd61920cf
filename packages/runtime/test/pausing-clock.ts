import type { Clock, Timer } from '../src/clock.js';
import { sleepOn } from '../src/sleep.js';
import { systemClock } from '../src/system/system-clock.js';

/** How often the clock reads the system's time while a timer is pending. */
const tickMs = 10;
/** The most that the clock advances between two readings. */
const maxStepMs = 2 * tickMs;

/** It starts far from the system's monotonic time, so that mixing the deadlines of the two clocks always fails. */
let time = 1e9;
let readAt = systemClock.monotonic();
let pendingTimers = 0;
let ticker: Timer | undefined;

function monotonic(): number {
  const real = systemClock.monotonic();
  time += Math.min(real - readAt, maxStepMs);
  readAt = real;
  return time;
}

function tick(): void {
  monotonic();
  ticker = pendingTimers > 0 ? systemClock.setTimer(tickMs, tick) : undefined;
  ticker?.unref();
}

function setTimer(ms: number, fn: () => void): Timer {
  const dueAt = monotonic() + ms;
  let isUnreferenced = false;
  let timer: Timer | undefined = systemClock.setTimer(ms, check);
  pendingTimers += 1;
  if (ticker === undefined) tick();

  function cancel(): void {
    if (timer === undefined) return;
    timer.cancel();
    timer = undefined;
    pendingTimers -= 1;
  }

  function check(): void {
    const leftMs = dueAt - monotonic();
    if (leftMs > 0) {
      timer = systemClock.setTimer(leftMs, check);
      if (isUnreferenced) timer.unref();
      return;
    }
    cancel();
    fn();
  }

  return {
    cancel,
    unref() {
      isUnreferenced = true;
      timer?.unref();
    },
  };
}

/**
 * A clock for tests that use short timeouts on real sockets. It follows the system clock, but its monotonic time and its
 * timers pause while the process is stalled, for example by a garbage collection or a busy machine. Time passes only while a
 * timer is pending. Give it to the client and the server, which must both run in the test's process.
 */
export const pausingClock: Clock = {
  ...systemClock,
  monotonic,
  setTimer,
  sleep: (ms, signal) => sleepOn(pausingClock, ms, signal),
};
