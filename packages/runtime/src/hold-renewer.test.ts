import { expect, test } from 'vitest';
import { HoldRenewer } from './hold-renewer.js';
import { SimulatedClock } from './simulated/simulated-clock.js';

test.each([
  ['a renewal ahead of the schedule replaces the scheduled one', [2], 25, [2, 17, 'stopped at 25']],
  ['calls during a renewal share the next one', [11, 12], 35, [10, 15, 30, 'stopped at 35']],
  ['stop waits for the renewal in progress, and drops the queued one', [11], 12, [10, 'stopped at 15']],
])('%s', async (_, callsAt, stopAt, expected) => {
  const clock = new SimulatedClock();
  const events: unknown[] = [];
  const renewer = new HoldRenewer(clock, async () => {
    events.push(clock.monotonic());
    await clock.sleep(5);
    return 10;
  });
  renewer.renewAfter(10);
  for (const ms of callsAt) clock.setTimer(ms, () => renewer.renewNow());
  await clock.runUntil(clock.sleep(stopAt).then(() => renewer.stop()));
  expect([...events, `stopped at ${clock.monotonic()}`]).toEqual(expected);
  expect(clock.pendingTimers).toBe(0);
});

test('a renewal that resolves to undefined schedules no other', async () => {
  const clock = new SimulatedClock();
  const delays = [10, undefined];
  const events: number[] = [];
  const renewer = new HoldRenewer(clock, async () => {
    events.push(clock.monotonic());
    if (delays.length === 0) void renewer.stop();
    return delays.shift();
  });
  renewer.renewAfter(10);
  await clock.runUntil(clock.sleep(100));
  expect(events).toEqual([10, 20]);
  expect(clock.pendingTimers).toBe(0);
});
