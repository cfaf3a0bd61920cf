import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { SilenceWatch } from './silence-watch.js';

function setUp() {
  const clock = new SimulatedClock();
  const traffic = { read: 0, written: 0, queued: 0 };
  const silent: number[] = [];
  const watch = new SilenceWatch({
    clock,
    pingMs: 10_000,
    answerMs: 3000,
    traffic: () => ({ ...traffic }),
    onSilent: () => silent.push(clock.monotonic()),
  });
  return { clock, traffic, silent, watch };
}

describe('a silent peer', () => {
  test('is detected when the next ping ack is overdue', async () => {
    const { clock, silent, watch } = setUp();
    watch.begin();
    await clock.advance(12_999);
    expect(silent).toEqual([]);
    await clock.advance(2);
    expect(silent).toHaveLength(1);
    await clock.advance(100_000);
    expect([silent.length, clock.pendingTimers]).toEqual([1, 0]);
  });

  test('is detected sooner after a long idle period, because the call begins with a ping', async () => {
    const { clock, silent, watch } = setUp();
    await clock.advance(10_000);
    watch.begin();
    await clock.advance(3001);
    expect(silent).toHaveLength(1);
  });

  test('gets the full time for an ack after this process was frozen', async () => {
    const clock = new SimulatedClock();
    let frozenMs = 0;
    const events: string[] = [];
    new SilenceWatch({
      clock: {
        monotonic: () => clock.monotonic() + frozenMs,
        setTimer: (ms, fn) => clock.setTimer(ms, fn),
        nextTurn: (fn) => clock.nextTurn(fn),
      },
      pingMs: 10_000,
      answerMs: 3000,
      traffic: () => ({ read: 0, written: 0, queued: 0 }),
      ping: () => events.push('ping'),
      onSilent: () => events.push('silent'),
    }).begin();
    frozenMs = 60_000;
    await clock.advance(5999);
    expect(events).toEqual(['ping']);
    await clock.advance(2);
    expect(events).toEqual(['ping', 'silent']);
  });

  test('is not reported while data arrives or a long upload advances', async () => {
    const { clock, traffic, silent, watch } = setUp();
    watch.begin();
    for (let i = 0; i < 10; i += 1) {
      await clock.advance(12_000);
      traffic.read += 1;
    }
    traffic.written = 100;
    traffic.queued = 100;
    for (let i = 0; i < 10; i += 1) {
      await clock.advance(12_000);
      traffic.queued -= 1;
    }
    expect(silent).toEqual([]);
    await clock.advance(17_000);
    expect(silent).toHaveLength(1);
  });

  test('is detected although the operating system still accepts writes', async () => {
    const { clock, traffic, silent, watch } = setUp();
    watch.begin();
    for (let i = 0; i < 14; i += 1) {
      traffic.written += 100;
      await clock.advance(1000);
    }
    expect(silent).toHaveLength(1);
  });

  test('is monitored only while calls are in flight, without a timer per call', async () => {
    const { clock, silent, watch } = setUp();
    for (let i = 0; i < 100; i += 1) {
      watch.begin();
      await clock.advance(1);
      watch.end();
      await clock.advance(1);
      expect(clock.pendingTimers).toBeLessThanOrEqual(1);
    }
    await clock.advance(100_000);
    expect([silent.length, clock.pendingTimers]).toEqual([0, 0]);
    watch.begin();
    watch.close();
    expect(clock.pendingTimers).toBe(0);
  });
});
