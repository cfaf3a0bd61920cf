import type { Clock, Timer } from '../src/clock.js';
import { sleepOn } from '../src/sleep.js';
import { systemClock } from '../src/system/system-clock.js';

/** How often the clock reads the system's time. */
const tickMs = 10;
/** The most that the clock advances between two readings. */
const maxStepMs = 2 * tickMs;

/** It starts far from the system's monotonic time, so that mixing the deadlines of the two clocks always fails. */
let time = 1e9;
let readAt = systemClock.monotonic();

function monotonic(): number {
  const real = systemClock.monotonic();
  // The difference can be negative while another test mocks `performance.now`.
  time += Math.min(Math.max(real - readAt, 0), maxStepMs);
  readAt = real;
  return time;
}

function tick(): void {
  monotonic();
  systemClock.setTimer(tickMs, tick).unref();
}
tick();

function setTimer(ms: number, fn: () => void): Timer {
  const dueAt = monotonic() + ms;
  let isUnreferenced = false;
  let timer = systemClock.setTimer(ms, check);

  function check(): void {
    const leftMs = dueAt - monotonic();
    if (leftMs <= 0) return fn();
    timer = systemClock.setTimer(leftMs, check);
    if (isUnreferenced) timer.unref();
  }

  return {
    cancel: () => timer.cancel(),
    unref() {
      isUnreferenced = true;
      timer.unref();
    },
  };
}

/**
 * A clock for tests that use short timeouts on real sockets. It follows the system clock, but its monotonic time and its
 * timers pause while the process is stalled, for example by a garbage collection or a busy machine. Give it to the client
 * and the server, which must both run in the test's process.
 */
export const pausingClock: Clock = {
  ...systemClock,
  monotonic,
  setTimer,
  sleep: (ms, signal) => sleepOn(pausingClock, ms, signal),
};
