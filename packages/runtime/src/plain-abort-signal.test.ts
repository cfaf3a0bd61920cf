import fc from 'fast-check';
import { expect, test } from 'vitest';
import { PlainAbortSignal } from './plain-abort-signal.js';
import { SimulatedClock } from './simulated/simulated-clock.js';

type Listener = Parameters<AbortSignal['addEventListener']>[1];

/** Returns the listener calls and final state of a signal whose listeners are added and removed, also by each other. */
function heard(
  signal: AbortSignal,
  abort: (reason: unknown) => void,
  steps: readonly (readonly number[])[],
): unknown[] {
  const log: unknown[] = [];
  const listeners: Listener[] = Array.from({ length: 4 }, (_, name) => {
    const hear = (event: Event): void => {
      log.push(name, event.type, signal.aborted, signal.reason);
      // Remove a listener that may not have been called yet.
      if (name === 1) signal.removeEventListener('abort', listeners[2] as Listener);
    };
    return name % 2 === 0 ? { handleEvent: hear } : hear;
  });
  for (const [kind, index] of steps as readonly (readonly [number, number])[]) {
    const listener = listeners[index] as Listener;
    if (kind === 0) signal.removeEventListener('abort', listener);
    else signal.addEventListener('abort', listener);
  }
  expect(signal.aborted).toBe(false);
  signal.throwIfAborted();
  abort('first');
  abort('second');
  expect(() => signal.throwIfAborted()).toThrow('first');
  return log;
}

test('property: notifies its listeners as a native signal does', () => {
  const steps = fc.array(fc.tuple(fc.nat(2), fc.nat(3)), { maxLength: 12 });
  fc.assert(
    fc.property(steps, (list) => {
      const plain = new PlainAbortSignal();
      const node = new AbortController();
      const own = heard(plain, (reason) => plain.abort(reason), list);
      expect(own).toEqual(heard(node.signal, (reason) => node.abort(reason), list));
    }),
    { seed: 20_261_224, numRuns: 300 },
  );
});

test('an abort rejects a pending sleep with its reason', async () => {
  const clock = new SimulatedClock();
  const signal = new PlainAbortSignal();
  const sleeping = clock.sleep(1000, signal);
  signal.abort(new Error('enough'));
  await expect(sleeping).rejects.toThrow('enough');
});
