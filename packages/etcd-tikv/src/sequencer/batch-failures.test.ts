import { expect, test } from 'vitest';
import { BatchFailures } from './batch-failures.js';
import { timingOf } from './timing.js';

const timing = timingOf(1000);
const { failingMs, requestMs, stallMs } = timing;

test.each([
  { hasCommands: true, hasEffect: false, isEnded: false },
  { hasCommands: true, hasEffect: true, isEnded: true },
  { hasCommands: false, hasEffect: false, isEnded: true },
  { hasCommands: false, hasEffect: true, isEnded: true },
])(
  'only a commit that changes data ends the failures of client commands: %o',
  ({ hasCommands, hasEffect, isEnded }) => {
    const failures = new BatchFailures(timing);
    // The failed heartbeats around the batch must not hide its commands.
    failures.failed(0, 1, false);
    failures.failed(1, 2, hasCommands);
    failures.failed(2, stallMs, false);
    failures.committed(stallMs + 1, hasEffect);
    expect(failures.isFailing(stallMs + 1)).toBe(!isEnded);
    failures.failed(failingMs - 1, failingMs, hasCommands);
    expect(failures.isExhausted).toBe(!isEnded);
  },
);

test('writes count as failing after `stallMs` of failures, until two request timeouts after the last', () => {
  const failures = new BatchFailures(timing);
  failures.failed(0, stallMs - 1, true);
  expect(failures.isFailing(stallMs - 1)).toBe(false);
  failures.failed(stallMs - 1, stallMs, true);
  const delays = [0, 2 * requestMs - 1, 2 * requestMs];
  expect(delays.map((ms) => failures.isFailing(stallMs + ms))).toEqual([true, true, false]);
});

test.each([
  [failingMs - 1, true],
  [failingMs, false],
])('runs of failures add up unless they are `failingMs` apart: %i ms', (pauseMs, isExhausted) => {
  const failures = new BatchFailures(timing);
  const half = failingMs / 2;
  failures.failed(0, half, true);
  failures.committed(half + pauseMs, true);
  failures.failed(half + pauseMs, failingMs + pauseMs, true);
  expect(failures.isExhausted).toBe(isExhausted);
});
