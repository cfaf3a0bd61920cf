import { expect, test } from 'vitest';
import { Patience } from './patience.js';

test('each timeout doubles the next one, up to 30 s, until the store responds quickly', () => {
  const patience = new Patience();
  expect([patience.isRaised, patience.of(5000)]).toEqual([false, 5000]);
  const times: number[] = [];
  for (let round = 0; round < 4; round += 1) {
    // Concurrent timeouts count once.
    const timeoutMs = patience.of(5000);
    for (let attempt = 0; attempt < 100; attempt += 1) patience.gaveUp(timeoutMs);
    times.push(patience.of(5000));
  }
  expect(times).toEqual([10_000, 20_000, 30_000, 30_000]);
  patience.answered(4000, 5000);
  expect(patience.of(5000)).toBe(30_000);
  patience.answered(2500, 5000);
  expect([patience.isRaised, patience.of(5000)]).toEqual([false, 5000]);
});

test('an attempt that hits a short timeout of its caller does not raise the default timeout', () => {
  const patience = new Patience();
  patience.gaveUp(500);
  expect(patience.of(5000)).toBe(5000);
});
