import { composeTimestamp, extractPhysical } from '@tikv-client/codec';
import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { RecentTimestamp } from './recent-timestamp.js';

/** An oracle whose responses arrive out of order, and a cache of its latest timestamp. */
function setUp(): {
  clock: SimulatedClock;
  recent: RecentTimestamp;
  asked: () => number;
  limits: { deadline: number };
} {
  const clock = new SimulatedClock();
  let asked = 0;
  const oracle = {
    getTimestamp: async (): Promise<bigint> => {
      asked += 1;
      const turn = asked;
      // Delays a request before it gets its timestamp, and again before the response arrives.
      if (turn % 3 !== 0) await clock.sleep(4);
      const timestamp = composeTimestamp(Math.floor(clock.now()), turn);
      await clock.sleep(1);
      return timestamp;
    },
  };
  return { clock, recent: new RecentTimestamp(oracle, clock), asked: () => asked, limits: { deadline: Infinity } };
}

test('passes only the deadline and the signal to the oracle', async () => {
  const given: unknown[] = [];
  const oracle = {
    getTimestamp: async (options: unknown): Promise<bigint> => Promise.resolve(BigInt(given.push(options))),
  };
  const context = { deadline: 5, signal: undefined, backoffer: () => undefined };
  await new RecentTimestamp(oracle, new SimulatedClock()).fresh(context);
  expect(given).toStrictEqual([{ deadline: 5, signal: undefined }]);
});

describe('client-go: oracle/oracles/pd_test.go', () => {
  test('TestPdOracle_SetLowResolutionTimestampUpdateInterval, TestAdaptiveUpdateTSInterval: refreshes in the background, at the rate that callers need', async () => {
    const { clock, recent, asked, limits } = setUp();
    const first = (await clock.runUntil(recent.within(2000, limits))) ?? 0n;
    await clock.advance(900);
    expect([await recent.within(2000, limits), asked()]).toEqual([first, 1]);
    await clock.advance(200);
    // Served from the cache, while the next one is prefetched.
    expect(await Promise.all([recent.within(2000, limits), recent.within(2000, limits)])).toEqual([first, first]);
    expect(asked()).toBe(2);
    await clock.advance(10);
    const second = await recent.within(2000, limits);
    expect(extractPhysical(second) - extractPhysical(first)).toBeGreaterThan(1000);
    // A smaller maximum age triggers the refresh sooner.
    await clock.advance(300);
    expect([await recent.within(500, limits), asked()]).toEqual([second, 3]);
    await clock.advance(3000);
    expect(await clock.runUntil(recent.within(2000, limits))).toBeGreaterThan(second);
  });

  test('TestPDOracle_UntilExpired: computes the remaining TTL of a lock from the latest timestamp', async () => {
    const { clock, recent, limits } = setUp();
    const now = (await clock.runUntil(recent.fresh(limits))) ?? 0n;
    const started = now + composeTimestamp(10, 1);
    // Stores treat a lock as live through the last millisecond of its TTL.
    expect(recent.untilExpiredMs(started, 15n)).toBe(10 + 15 + 1);
    expect(recent.untilExpiredMs(now - composeTimestamp(15, 0), 15n)).toBe(1);
    expect(recent.untilExpiredMs(now - composeTimestamp(20, 0), 15n)).toBe(-4);
  });

  test('TestSetLastTSAlwaysPushTS: the latest is never below one already returned, whatever the order of the responses', async () => {
    const { clock, recent, limits } = setUp();
    let newest = 0n;
    const ask = async (): Promise<void> => {
      for (let i = 0; i < 10; i += 1) {
        const timestamp = await recent.fresh(limits);
        if (timestamp > newest) newest = timestamp;
        expect(recent.latest).toBe(newest);
      }
    };
    await clock.runUntil(Promise.all(Array.from({ length: 20 }, ask)));
    expect(newest).toBeGreaterThan(0n);
  });
});

describe('client-go: oracle/oracles/pd_test.go', () => {
  test('TestPdOracle_GetStaleTimestamp: goes back by the given milliseconds, but not before the epoch', async () => {
    const { clock, recent, asked, limits } = setUp();
    const stale = async (agoMs: number): Promise<number> =>
      extractPhysical((await clock.runUntil(recent.stale(agoMs, limits))) ?? 0n);
    const first = await stale(10_000);
    expect(Math.abs(first - (clock.now() - 10_000))).toBeLessThanOrEqual(5);
    await clock.advance(4000);
    // The time since the timestamp arrived counts too, as long as the result stays below that timestamp.
    expect((await stale(10_000)) - first).toBe(4000);
    expect(asked()).toBe(1);
    await clock.advance(56_000);
    expect((await stale(10_000)) - first).toBe(60_005);
    expect(asked()).toBe(2);
    for (const agoMs of [1e15, Number.MAX_VALUE, Infinity, -1, Number.NaN]) {
      await expect(recent.stale(agoMs, limits)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    }
  });

  test('TestNonFutureStaleTSO: an estimate of now never exceeds the real time, whenever the next timestamp arrives', async () => {
    const { clock, recent, limits } = setUp();
    await clock.runUntil(recent.fresh(limits));
    for (let i = 0; i < 100; i += 1) {
      await clock.advance(10 + (i % 7));
      const asking = recent.fresh(limits);
      for (let j = 0; j < 6; j += 1) {
        expect(extractPhysical((await clock.runUntil(recent.stale(0, limits))) ?? 0n)).toBeLessThanOrEqual(clock.now());
        await clock.advance(1);
      }
      await asking;
    }
  });
});

test.each([0, 1, 30, 2000])(
  'a timestamp of %d ms ago is never ahead of a PD whose physical time stands still',
  async (agoMs) => {
    const clock = new SimulatedClock();
    let issued = composeTimestamp(clock.now(), 0);
    const recent = new RecentTimestamp({ getTimestamp: async () => Promise.resolve((issued += 1n)) }, clock);
    for (let i = 0; i < 300; i += 1) {
      expect(await recent.stale(agoMs, { deadline: Infinity })).toBeLessThanOrEqual(issued);
      await clock.advance(10);
    }
  },
);

describe('whether a lock has expired', () => {
  test('is decided without a request, unless the cached timestamp is too old', async () => {
    const { clock, recent, asked, limits } = setUp();
    const ask = async (ttlMs: bigint): Promise<number> => {
      await clock.runUntil(recent.forExpiry(start, ttlMs, limits));
      return asked();
    };
    const start = (await clock.runUntil(recent.fresh(limits))) ?? 0n;
    expect(await ask(100n)).toBe(1);
    await clock.advance(150);
    // A TTL of 100 s cannot have expired yet. One of 100 ms may have, which takes a new timestamp to decide.
    expect(await ask(100_000n)).toBe(1);
    expect(await ask(100n)).toBe(2);
    // The cached timestamp now proves that the lock has expired, so no request is needed.
    expect(await ask(100n)).toBe(2);
    await clock.advance(2000);
    expect(await ask(100n)).toBe(3);
  });
});
