import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Histogram } from 'node:perf_hooks';
import { collectDefaultMetrics, Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** The interval between samples of the event loop's lag. prom-client's 10 ms would be most of an idle member's wake-ups. */
const sampleMs = 100;
/** prom-client's own sampling cannot be turned off, so it gets this interval. */
const dayMs = 86_400_000;

/** Each gauge's help, and its value in nanoseconds. Node records the time between samples, which includes the interval. */
const lagGauges: Readonly<Record<string, readonly [help: string, read: (gaps: Histogram) => number]>> = {
  min: ['The minimum recorded event loop delay.', (gaps) => lagOf(gaps.min)],
  max: ['The maximum recorded event loop delay.', (gaps) => lagOf(gaps.max)],
  mean: ['The mean of the recorded event loop delays.', (gaps) => lagOf(gaps.mean)],
  stddev: ['The standard deviation of the recorded event loop delays.', (gaps) => gaps.stddev],
  p50: ['The 50th percentile of the recorded event loop delays.', (gaps) => lagOf(gaps.percentile(50))],
  p90: ['The 90th percentile of the recorded event loop delays.', (gaps) => lagOf(gaps.percentile(90))],
  p99: ['The 99th percentile of the recorded event loop delays.', (gaps) => lagOf(gaps.percentile(99))],
};

/**
 * Adds prom-client's default metrics. The lag gauges describe the time since the previous scrape, and keep their values
 * if it has no sample.
 */
export function addProcessMetrics(registry: Registry, gaps: Histogram = startSampling()): void {
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: dayMs });
  const collect = (): void => {
    if (gaps.count === 0) return;
    for (const { gauge, read } of gauges) gauge.set(read(gaps) / 1e9);
    gaps.reset();
  };
  const gauges = Object.entries(lagGauges).map(([figure, [help, read]]) => {
    const name = `nodejs_eventloop_lag_${figure}_seconds`;
    registry.removeSingleMetric(name);
    return { gauge: new Gauge({ name, help, registers: [registry], collect }), read };
  });
}

function startSampling(): Histogram {
  const gaps = monitorEventLoopDelay({ resolution: sampleMs });
  gaps.enable();
  return gaps;
}

function lagOf(gapNanos: number): number {
  return Math.max(0, gapNanos - sampleMs * 1e6);
}
