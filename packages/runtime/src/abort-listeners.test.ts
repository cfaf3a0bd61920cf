import { getEventListeners } from 'node:events';
import { expect, it, vi } from 'vitest';
import { addAbortListener, removeAbortListener } from './abort-listeners.js';
import { followSignals } from './follow-signals.js';
import { SimulatedClock } from './simulated/simulated-clock.js';
import { waitWithin } from './wait.js';

it('calls listeners in order, except one that an earlier listener removes', () => {
  const controller = new AbortController();
  const { signal } = controller;
  const called: string[] = [];
  const removed = () => called.push('removed');
  addAbortListener(signal, () => called.push('function'));
  addAbortListener(signal, () => removeAbortListener(signal, removed));
  addAbortListener(signal, removed);
  addAbortListener(signal, { handleEvent: () => called.push('object') });
  controller.abort();
  addAbortListener(signal, () => called.push('late'));
  expect(called).toEqual(['function', 'object']);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

it('listens again after the last listener was removed', () => {
  const controller = new AbortController();
  const listener = vi.fn<() => void>();
  addAbortListener(controller.signal, listener);
  removeAbortListener(controller.signal, listener);
  expect(getEventListeners(controller.signal, 'abort')).toEqual([]);
  addAbortListener(controller.signal, listener);
  controller.abort();
  expect(listener).toHaveBeenCalledOnce();
});

it('gives a signal one listener for all sleeps, waits and followers', async () => {
  const clock = new SimulatedClock();
  const controller = new AbortController();
  const { signal } = controller;
  const waits = Array.from({ length: 20 }, () => [
    clock.sleep(10, signal),
    clock.sleep(10, followSignals(signal).signal),
    waitWithin(new Promise(() => {}), clock, { deadline: 10, signal }, () => new Error('late')),
  ]).flat();
  expect(getEventListeners(signal, 'abort')).toHaveLength(1);
  controller.abort('stop');
  expect(await Promise.allSettled(waits)).toEqual(waits.map(() => ({ status: 'rejected', reason: 'stop' })));
});
