import { expect, test, vi } from 'vitest';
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

test('the wait ends while `process.nextTick` is fake, as it is under Jest', async () => {
  const calls = new CallbackCalls(new SimulatedClock(), { deadline: Infinity, signal: undefined });
  const fake = vi.spyOn(process, 'nextTick').mockImplementation(() => undefined);
  const writesFollow = calls.writesFollow();
  fake.mockRestore();
  expect(await writesFollow).toBe(false);
});

test('the wait ends if `process.nextTick` was fake only while the module loaded', async () => {
  const nextTick = process.nextTick.bind(process);
  // The fake drops ticks only afterwards, because loading needs real ones.
  let isLoaded = false;
  process.nextTick = (...args) => (isLoaded ? undefined : nextTick(...args));
  const loaded = (await import(`./callback-calls.ts${'?again'}`)) as { CallbackCalls: typeof CallbackCalls };
  process.nextTick = nextTick;
  isLoaded = true;
  const calls = new loaded.CallbackCalls(new SimulatedClock(), { deadline: Infinity, signal: undefined });
  expect(await calls.writesFollow()).toBe(false);
});
