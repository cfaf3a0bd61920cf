import { describe, expect, test } from 'vitest';
import { LatencyScore } from '../src/store/latency-score.js';
import { StoreHealth } from '../src/store/store-health.js';

const minute = 60_000;

describe('client-go: internal/locate/region_cache_test.go', () => {
  test('TestSlowScoreStat: small changes in latency do not make a store slow', () => {
    const score = new LatencyScore();
    const rising = Array.from({ length: 100 }, (_, i) => i + 1);
    for (const ms of [...rising, ...rising.toReversed()]) {
      score.record(ms);
      if (ms % 5 !== 0) continue;
      score.tick();
      expect(score.value).toBeLessThan(80);
    }
  });

  test('TestTiKVSideSlowScore: a reported score decays', () => {
    const health = new StoreHealth();
    health.tick(0);
    health.report(50, 200);
    expect([health.reported, health.isSlow]).toEqual([50, false]);
    health.report(100, 400);
    expect([health.reported, health.isSlow]).toEqual([100, true]);
    health.tick(400 + 2 * minute);
    expect([health.reported, health.isSlow]).toEqual([60, false]);
    health.tick(400 + 5 * minute);
    expect([health.reported, health.isTroubled]).toEqual([1, false]);
  });

  test('TestStoreHealthStatus: a store is slow if its measured or its reported score is high', () => {
    const health = new StoreHealth();
    health.record(1);
    health.record(minute);
    expect(health.isSlow).toBe(true);
    health.report(100, 1000);
    for (let i = 0; i < 100; i += 1) {
      health.record(1);
      health.tick(1000);
    }
    expect(health.isSlow).toBe(true);
    health.report(1, 2000);
    expect(health.isSlow).toBe(false);
  });

  test('TestRegionCacheHandleHealthStatus: reports that follow too soon are ignored', () => {
    const health = new StoreHealth();
    health.report(100, 0);
    health.report(90, 50);
    expect(health.reported).toBe(100);
    health.report(90, 1000);
    expect([health.reported, health.isSlow]).toEqual([90, true]);
    health.report(50, 2000);
    expect([health.reported, health.isSlow]).toEqual([50, false]);
  });
});

test('falling throughput with rising latency makes a store slow, until it recovers', () => {
  const score = new LatencyScore();
  const interval = (requests: number, ms: number): void => {
    for (let i = 0; i < requests; i += 1) score.record(ms);
    score.tick();
  };
  for (let i = 0; i < 10; i += 1) interval(100, 5);
  for (let i = 0; i < 5; i += 1) interval(50 - 9 * i, 200 * (i + 1));
  expect(score.value).toBeGreaterThanOrEqual(80);
  for (let i = 0; i < 60; i += 1) interval(100, 5);
  expect(score.value).toBe(1);
});
