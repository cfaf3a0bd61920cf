import { expect, test } from 'vitest';
import { CallbackCalls } from './callback-calls.js';
import { SimulatedClock } from './simulated/simulated-clock.js';

test('a write that is many microtasks away is seen on a clock that stands still, as under fake timers', async () => {
  const calls = new CallbackCalls(new SimulatedClock(), { deadline: Infinity, signal: undefined });
  const forgotten = async (): Promise<void> => {
    await calls.track(Promise.resolve());
    for (let step = 0; step < 100; step += 1) await Promise.resolve();
    calls.noteWrite();
  };
  void forgotten();
  await Promise.resolve();
  expect(await calls.writesFollow()).toBe(true);
});
