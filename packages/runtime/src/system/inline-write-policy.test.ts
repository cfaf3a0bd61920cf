import fc from 'fast-check';
import { expect, test } from 'vitest';
import { InlineWritePolicy } from './inline-write-policy.js';

test('writes are inline after a fast write, and not before the first measurement', () => {
  const policy = new InlineWritePolicy();
  expect(policy.allowsInlineWrite(0)).toBe(false);
  policy.recordWrite(0.2, 10);
  expect(policy.allowsInlineWrite(10)).toBe(true);
  policy.recordWrite(11.5, 20);
  expect([21, 219, 221].map((now) => policy.allowsInlineWrite(now))).toEqual([false, false, true]);
});

test('a 1 ms write is tolerated only on a disk with recent fast writes', () => {
  const isInlineAfter = (usualMs: number, everyEighthMs: number): boolean => {
    const policy = new InlineWritePolicy();
    for (let now = 0; now < 100; now += 1) policy.recordWrite(now % 8 === 0 ? everyEighthMs : usualMs, now);
    return policy.allowsInlineWrite(100);
  };
  expect([isInlineAfter(0.9, 0.2), isInlineAfter(0.9, 0.9)]).toEqual([true, false]);
});

test('an occasional slow write is absorbed, but several in a row are not', () => {
  const policy = new InlineWritePolicy();
  policy.recordWrite(0.2, 0);
  const isInlineAfter = (now: number): boolean => {
    policy.recordWrite(4, now);
    return policy.allowsInlineWrite(now);
  };
  expect([1_000, 1_100, 1_104].map(isInlineAfter)).toEqual([true, true, false]);
});

test('slow writes block the event loop for at most 5 percent of the time, plus one write', () => {
  const write = fc.record({ ms: fc.double({ min: 0, max: 50, noNaN: true }), pauseMs: fc.nat(100) });
  fc.assert(
    fc.property(fc.array(write, { maxLength: 200 }), (writes) => {
      const policy = new InlineWritePolicy();
      let now = 0;
      let blockedMs = 0;
      let slowest = 0;
      for (const { ms, pauseMs } of writes) {
        const isInline = policy.allowsInlineWrite(now);
        now += ms;
        policy.recordWrite(ms, now);
        // Up to 1 ms is tolerated on a fast disk.
        if (isInline) blockedMs += Math.max(ms - 1, 0);
        slowest = Math.max(slowest, ms);
        now += pauseMs;
      }
      expect(blockedMs).toBeLessThanOrEqual(now / 20 + slowest);
    }),
  );
});
