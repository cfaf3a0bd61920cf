import fc from 'fast-check';
import { expect, test } from 'vitest';
import { WaitsForDisk } from './waits-for-disk.js';

test('the event loop waits for a disk that was quick the last time, and not for one it does not know', () => {
  const waits = new WaitsForDisk();
  expect(waits.mayWait(0)).toBe(false);
  waits.took(0.2, 10);
  expect(waits.mayWait(10)).toBe(true);
  waits.took(11.5, 20);
  expect([21, 219, 221].map((now) => waits.mayWait(now))).toEqual([false, false, true]);
});

test('a millisecond is forgiven a disk that is quick in between, and not one that never is', () => {
  const mayWaitAfter = (usualMs: number, everyEighthMs: number): boolean => {
    const waits = new WaitsForDisk();
    for (let now = 0; now < 100; now += 1) waits.took(now % 8 === 0 ? everyEighthMs : usualMs, now);
    return waits.mayWait(100);
  };
  expect([mayWaitAfter(0.9, 0.2), mayWaitAfter(0.9, 0.9)]).toEqual([true, false]);
});

test('a slow write now and then changes nothing, several in a row do', () => {
  const waits = new WaitsForDisk();
  waits.took(0.2, 0);
  const mayWaitAfter = (now: number): boolean => {
    waits.took(4, now);
    return waits.mayWait(now);
  };
  expect([1_000, 1_100, 1_104].map(mayWaitAfter)).toEqual([true, true, false]);
});

test('slow writes hold the event loop up for a twentieth of the time at most, and one write', () => {
  const write = fc.record({ ms: fc.double({ min: 0, max: 50, noNaN: true }), pauseMs: fc.nat(100) });
  fc.assert(
    fc.property(fc.array(write, { maxLength: 200 }), (writes) => {
      const waits = new WaitsForDisk();
      let now = 0;
      let heldUp = 0;
      let slowest = 0;
      for (const { ms, pauseMs } of writes) {
        const isHeldUp = waits.mayWait(now);
        now += ms;
        waits.took(ms, now);
        // So long a write to a quick disk may seem to take.
        if (isHeldUp) heldUp += Math.max(ms - 1, 0);
        slowest = Math.max(slowest, ms);
        now += pauseMs;
      }
      expect(heldUp).toBeLessThanOrEqual(now / 20 + slowest);
    }),
  );
});
