import { setMaxListeners } from 'node:events';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { shareSignal } from './share-signal.js';
import { SimulatedClock } from './simulated/simulated-clock.js';

describe('shareSignal', () => {
  test('any number of sleeps may share one signal, and Node does not warn of it', async () => {
    const clock = new SimulatedClock();
    const shared = new AbortController().signal;
    // The limit is set, because versions after Node 20 have none on signals.
    setMaxListeners(10, shared);
    const warn = vi.spyOn(process, 'emitWarning');
    onTestFinished(() => warn.mockRestore());
    await clock.runUntil(Promise.all(Array.from({ length: 50 }, () => clock.sleep(10, shared))));
    expect(warn).not.toHaveBeenCalled();
  });

  test('a signal is left unchanged if the global classes are replaced, as by jsdom', () => {
    class OtherTarget {
      readonly aborted = false;
    }
    const signal = new OtherTarget() as AbortSignal;
    vi.stubGlobal('EventTarget', OtherTarget);
    onTestFinished(() => void vi.unstubAllGlobals());
    expect(shareSignal(signal)).toBe(signal);
  });

  test('a non-native signal is left unchanged', () => {
    const double = { aborted: false, addEventListener: () => undefined };
    expect(shareSignal(double as unknown as AbortSignal)).toBe(double);
  });
});
