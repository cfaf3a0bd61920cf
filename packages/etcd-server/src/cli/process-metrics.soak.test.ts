import { createHistogram } from 'node:perf_hooks';
import { systemClock } from '@tikv-client/runtime';
import { collectDefaultMetrics, Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { addProcessMetrics } from './process-metrics.js';

async function lagMs(registry: Registry): Promise<Record<string, number>> {
  const lines = (await registry.metrics()).matchAll(/^nodejs_eventloop_lag_(\w+)_seconds (.+)$/gm);
  return Object.fromEntries(Array.from(lines, ([, figure, value]) => [figure!, Math.round(1000 * Number(value))]));
}

test("every one of prom-client's default metrics is there, with its help and type", async () => {
  const [ours, theirs] = [new Registry(), new Registry()];
  addProcessMetrics(ours);
  collectDefaultMetrics({ register: theirs });
  const headers = async (registry: Registry) => (await registry.metrics()).match(/^# .*/gm)!.toSorted();
  expect(await headers(ours)).toEqual(await headers(theirs));
});

test('the lag leaves out the sampling interval, and covers the time since the previous scrape', async () => {
  const registry = new Registry();
  const gaps = createHistogram();
  addProcessMetrics(registry, gaps);
  const none = { min: 0, max: 0, mean: 0, stddev: 0, p50: 0, p90: 0, p99: 0 };
  expect(await lagMs(registry)).toEqual(none);
  for (const ms of [101, 102, 102, 102, 102, 102, 102, 102, 115, 350]) gaps.record(ms * 1e6);
  const blocked = { min: 1, max: 250, mean: 28, stddev: 74, p50: 2, p90: 15, p99: 250 };
  expect(await lagMs(registry)).toEqual(blocked);
  expect(await lagMs(registry)).toEqual(blocked);
  gaps.record(99e6);
  expect(await lagMs(registry)).toEqual(none);
});

test("a blocked event loop raises the p99 above the alert's threshold", async () => {
  const registry = new Registry();
  addProcessMetrics(registry);
  // The first sample only starts the measurement.
  for (let turn = 0; turn < 4; turn++) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 220);
    await systemClock.sleep(1);
  }
  expect((await lagMs(registry))['p99']).toBeGreaterThan(100);
});
