import fc from 'fast-check';
import { expect, test } from 'vitest';
import { InlineWritePolicy } from './inline-write-policy.js';

test('the event loop waits for a disk that was quick the last time, and not for one it does not know', () => {
  const policy = new InlineWritePolicy();
  expect(policy.allowsInlineWrite(0)).toBe(false);
  policy.recordWrite(0.2, 10);
  expect(policy.allowsInlineWrite(10)).toBe(true);
  policy.recordWrite(11.5, 20);
  expect([21, 219, 221].map((now) => policy.allowsInlineWrite(now))).toEqual([false, false, true]);
});

test('a millisecond is forgiven a disk that is quick in between, and not one that never is', () => {
  const isInlineAfter = (usualMs: number, everyEighthMs: number): boolean => {
    const policy = new InlineWritePolicy();
    for (let now = 0; now < 100; now += 1) policy.recordWrite(now % 8 === 0 ? everyEighthMs : usualMs, now);
    return policy.allowsInlineWrite(100);
  };
  expect([isInlineAfter(0.9, 0.2), isInlineAfter(0.9, 0.9)]).toEqual([true, false]);
});

test('a slow write now and then changes nothing, several in a row do', () => {
  const policy = new InlineWritePolicy();
  policy.recordWrite(0.2, 0);
  const isInlineAfter = (now: number): boolean => {
    policy.recordWrite(4, now);
    return policy.allowsInlineWrite(now);
  };
  expect([1_000, 1_100, 1_104].map(isInlineAfter)).toEqual([true, true, false]);
});

test('slow writes hold the event loop up for a twentieth of the time at most, and one write', () => {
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
        // So long a write to a quick disk may seem to take.
        if (isInline) blockedMs += Math.max(ms - 1, 0);
        slowest = Math.max(slowest, ms);
        now += pauseMs;
      }
      expect(blockedMs).toBeLessThanOrEqual(now / 20 + slowest);
    }),
  );
});
