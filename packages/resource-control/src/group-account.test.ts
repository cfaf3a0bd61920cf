import { describe, expect, test } from 'vitest';
import { GroupAccount, periodMs } from './group-account.js';
import { Penalties } from './penalties.js';
import { nothingUsed } from './request-cost.js';
import type { Consumption } from './request-cost.js';
import { TokenBucket } from './token-bucket.js';

const units = (rRU: number): Consumption => ({ ...nothingUsed(), rRU });
const settings = { name: 'web', unitsPerSecond: 100 };
const granted = (count: number, overMs = 0): { units: number; overMs: number; isLimited: boolean } => ({
  units: count,
  overMs,
  isLimited: true,
});

describe('TokenBucket', () => {
  test('the wait for tokens follows from the fill rate, and includes any debt', () => {
    const bucket = new TokenBucket(10, 0);
    expect(bucket.waitMs(11, 0)).toBe(Infinity);
    bucket.fill({ tokens: 0, tokensPerMs: 0.1 }, 0);
    expect([4, 10, 15].map((count) => bucket.waitMs(count, 0))).toEqual([0, 0, 50]);
    bucket.take(20, 0);
    expect(bucket.waitMs(5, 0)).toBe(150);
    bucket.take(-3, 100);
    expect(bucket.available(100)).toBe(3);
  });

  test('a clock that steps back does not change the balance', () => {
    const bucket = new TokenBucket(0, 1000);
    bucket.fill({ tokens: 5, tokensPerMs: 1 }, 1000);
    expect(bucket.available(0)).toBe(5);
    bucket.take(1, 0);
    expect(bucket.available(1001)).toBe(5);
  });
});

describe('GroupAccount', () => {
  test('requests enough for all waiters, not only the largest', () => {
    const account = new GroupAccount(settings, 0);
    account.startRequest(0);
    account.onGrant(granted(0), 0);
    account.charge(units(100), 0);
    account.waitingUnits = 7000;
    expect(account.isDue(0)).toBe(true);
    expect(account.startRequest(0).units).toBeGreaterThanOrEqual(7000);
  });

  test('requests tokens initially, when they run low, and rarely while little is used', () => {
    const account = new GroupAccount(settings, 0);
    expect(account.isDue(0)).toBe(true);
    account.charge(units(50), 0);
    expect(account.startRequest(1000)).toEqual({ units: 50 * 5 * 1.1 - 50, used: units(50) });
    expect(account.isDue(1000)).toBe(false);
    account.onGrant(granted(200), 1000);
    expect(account.isDue(1000)).toBe(false);
    account.charge(units(90), 2000);
    expect(account.isDue(1000 + periodMs)).toBe(false);
    expect(account.isDue(1000 + 4 * periodMs)).toBe(true);
    account.charge(units(140), 2000);
    expect(account.isDue(2000)).toBe(true);
    expect(account.startRequest(2000).used).toEqual(units(230));
  });

  test('a grant spread over time throttles requests, and is renewed before it ends', () => {
    const account = new GroupAccount(settings, 0);
    account.charge(units(100), 0);
    account.startRequest(0);
    account.onGrant(granted(500, periodMs), 0);
    expect(account.isThrottled).toBe(true);
    expect(account.waitMs(50, 0)).toBe(500);
    expect([3000, 4000].map((now) => account.isDue(now))).toEqual([false, true]);
  });

  test('the rest of a grant carries over into the next one', () => {
    const account = new GroupAccount({ ...settings, unitsPerSecond: 0 }, 0);
    account.startRequest(0);
    account.onGrant(granted(500, periodMs), 0);
    account.charge(units(400), 4000);
    account.startRequest(4000);
    account.onGrant(granted(400, periodMs), 4000);
    expect(account.waitMs(500, 4000)).toBeCloseTo(periodMs);
  });

  test('a burst during a small grant requests more immediately, unless PD granted less than requested', () => {
    const account = new GroupAccount(settings, 0);
    account.charge(units(100), 0);
    account.onGrant(granted(account.startRequest(0).units, periodMs), 0);
    expect(account.isDue(0)).toBe(false);
    account.waitingUnits = 2000;
    expect(account.isDue(0)).toBe(true);
    account.startRequest(0);
    account.onGrant(granted(500, periodMs), 0);
    expect(account.isDue(0)).toBe(false);
  });

  test('a refund of reported units is offset against later use, and never reported as negative use', () => {
    const account = new GroupAccount(settings, 0);
    const report = (): number => {
      const { used } = account.startRequest(0);
      account.onGrant(granted(0), 0);
      return used.rRU;
    };
    account.charge(units(10), 0);
    expect(report()).toBe(10);
    account.refund(units(10), 0);
    expect(report()).toBe(0);
    account.charge(units(25), 0);
    expect(report()).toBe(15);
  });

  test('requests enough tokens for a waiter that needs far more than the average use', () => {
    const account = new GroupAccount(settings, 0);
    account.startRequest(0);
    account.onGrant(granted(0), 0);
    account.waitingUnits = 5000;
    expect(account.isDue(10)).toBe(true);
    expect(account.startRequest(10).units).toBe(4900);
    account.onGrant(granted(4900), 20);
    expect(account.waitMs(5000, 20)).toBe(0);
  });

  test('without PD the rate of the group applies, and unreported consumption is reported later', () => {
    const account = new GroupAccount(settings, 0);
    account.charge(units(100), 0);
    account.startRequest(0);
    account.onRequestFailed(0);
    expect(account.waitMs(10, 0)).toBe(100);
    account.charge(units(10), 100);
    expect(account.isDue(periodMs)).toBe(true);
    expect(account.startRequest(periodMs).used).toEqual(units(110));
    account.onGrant(granted(1), periodMs);
    expect(account.startRequest(periodMs).used).toEqual(units(0));
  });

  test('an unlimited or deleted group throttles nothing, but its consumption is counted', () => {
    const account = new GroupAccount({ ...settings, burstable: 'unlimited' }, 0);
    expect(account.waitMs(1e9, 0)).toBe(0);
    account.charge(units(1e9), 0);
    account.refund(units(9e8), 0);
    account.startRequest(0);
    account.onGrant(undefined, 0);
    expect(account.waitMs(1e9, 0)).toBe(0);
    account.charge(units(1e9), 0);
    expect(account.used.rRU).toBe(1.1e9);
  });
});

test('Penalties: a store gets the consumption at other stores since its last request', () => {
  const penalties = new Penalties();
  expect(penalties.takePenalty(1n)).toBeUndefined();
  penalties.count(1n, units(5));
  expect(penalties.takePenalty(1n)).toBeUndefined();
  expect(penalties.takePenalty(2n)).toBeUndefined();
  penalties.count(2n, units(7));
  expect(penalties.takePenalty(1n)).toEqual(units(7));
  expect(penalties.takePenalty(1n)).toBeUndefined();
});
