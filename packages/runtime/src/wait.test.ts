import { getEventListeners } from 'node:events';
import { describe, expect, test } from 'vitest';
import { SimulatedClock } from './simulated/simulated-clock.js';
import { runWithin, waitWithin } from './wait.js';

const late = () => new Error('late');
const never = new Promise<never>(() => {});

describe('a bounded wait', () => {
  test('settles as its work does, and leaves no timer or listener behind', async () => {
    const clock = new SimulatedClock();
    const { signal } = new AbortController();
    const limits = { deadline: 1000, signal };
    await expect(waitWithin(Promise.resolve(1), clock, limits, late)).resolves.toBe(1);
    await expect(waitWithin(Promise.reject(new Error('no')), clock, limits, late)).rejects.toThrow('no');
    await expect(runWithin(async () => 2, clock, limits, late)).resolves.toBe(2);
    await clock.settle();
    expect([clock.pendingTimers, getEventListeners(signal, 'abort').length]).toEqual([0, 0]);
  });

  test("rejects at the deadline with the caller's error, whatever the work does later", async () => {
    const clock = new SimulatedClock();
    const failing = clock.sleep(2000).then(() => {
      throw new Error('too late to be told');
    });
    await expect(clock.runUntil(waitWithin(failing, clock, { deadline: 1000 }, late))).rejects.toThrow('late');
    expect(clock.monotonic()).toBe(1000);
    await clock.advance(2000);
  });

  test('rejects with the reason of its signal, even one that is already aborted', async () => {
    const clock = new SimulatedClock();
    const controller = new AbortController();
    const limits = { deadline: Infinity, signal: controller.signal };
    clock.setTimer(10, () => controller.abort('enough'));
    await expect(clock.runUntil(waitWithin(never, clock, limits, late))).rejects.toBe('enough');
    const rejected = Promise.reject(new Error('unheard'));
    await expect(waitWithin(rejected, clock, limits, late)).rejects.toBe('enough');
    await expect(runWithin(() => expect.unreachable(), clock, limits, late)).rejects.toBe('enough');
  });

  test('cancellable work is aborted at the deadline or by the signal, and is awaited', async () => {
    const clock = new SimulatedClock();
    const tidy = async (signal: AbortSignal) => {
      const reason = await clock.sleep(5000, signal).catch((error: unknown) => error);
      await clock.sleep(7);
      throw reason;
    };
    await expect(clock.runUntil(runWithin(tidy, clock, { deadline: 1000 }, late))).rejects.toThrow('late');
    expect(clock.monotonic()).toBe(1007);
    const controller = new AbortController();
    clock.setTimer(10, () => controller.abort('enough'));
    const limits = { deadline: Infinity, signal: controller.signal };
    await expect(clock.runUntil(runWithin(tidy, clock, limits, late))).rejects.toBe('enough');
  });
});
