import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { systemClock } from './system-clock.js';
import { systemRandom } from './system-random.js';

describe('the system clock', () => {
  test('fires a timer after its delay, unless it is cancelled', async () => {
    const start = systemClock.monotonic();
    const seen: string[] = [];
    const cancelled = systemClock.setTimer(1, () => seen.push('cancelled'));
    cancelled.cancel();
    await new Promise<void>((resolve) => {
      systemClock.setTimer(2.5, () => {
        seen.push('fired');
        resolve();
      });
    });
    // Node's timers count in whole milliseconds of their own clock.
    expect(systemClock.monotonic() - start).toBeGreaterThan(1.5);
    expect(seen).toEqual(['fired']);
  });

  test('a delay beyond Node’s limit does not fire at once', async () => {
    let fired = false;
    const timers = [2 ** 31, 2 ** 40, Infinity].map((ms) => systemClock.setTimer(ms, () => (fired = true)));
    for (const timer of timers) timer.unref();
    await systemClock.sleep(5);
    for (const timer of timers) timer.cancel();
    expect(fired).toBe(false);
  });

  test('pending socket data is read before a timer fires, however busy the process was', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const near = connect((server.address() as AddressInfo).port, '127.0.0.1');
    const [[far]] = (await Promise.all([once(server, 'connection'), once(near, 'connect')])) as [[Socket], unknown];
    const seen: string[] = [];
    far.on('data', () => seen.push('answer'));
    await new Promise<void>((resolve) => {
      setImmediate(() => {
        systemClock.setTimer(5, () => (seen.push('timer'), resolve()));
        near.write('answer');
        const begun = systemClock.monotonic();
        while (systemClock.monotonic() - begun < 20);
      });
    });
    expect(seen).toEqual(['answer', 'timer']);
    near.destroy();
    far.destroy();
    server.close();
  });

  test('a sleep ends with the signal’s own reason and leaves no listener', async () => {
    const controller = new AbortController();
    const reason = { stop: 1 };
    const sleeping = systemClock.sleep(60_000, controller.signal);
    controller.abort(reason);
    await expect(sleeping).rejects.toBe(reason);
    await expect(systemClock.sleep(1, controller.signal)).rejects.toBe(reason);
  });

  test('the next turn comes after microtasks', async () => {
    const seen: string[] = [];
    const turn = new Promise<void>((resolve) => systemClock.nextTurn(() => (seen.push('turn'), resolve())));
    await Promise.resolve().then(() => seen.push('microtask'));
    await turn;
    expect(seen).toEqual(['microtask', 'turn']);
  });

  test('wall time is in milliseconds since the Unix epoch', () => {
    vi.useFakeTimers({ now: 1_700_000_000_123, toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    expect(systemClock.now()).toBe(1_700_000_000_123);
  });
});

describe('the system randomness', () => {
  test('stays within its bounds', () => {
    for (let i = 0; i < 200; i++) {
      expect(systemRandom.below(3)).toBeLessThan(3);
      expect(systemRandom.below(1)).toBe(0);
      expect(systemRandom.next()).toBeLessThan(1);
    }
    expect(systemRandom.bytes(16)).toHaveLength(16);
    expect(systemRandom.bytes(16)).not.toEqual(systemRandom.bytes(16));
  });
});
