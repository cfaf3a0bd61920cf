import hdr from 'hdr-histogram-js';
import type { Histogram } from 'hdr-histogram-js';

/** A summary of latencies, in milliseconds. */
export interface LatencySummary {
  /** The number of calls. */
  readonly count: number;
  /** The mean. */
  readonly meanMs: number;
  /** The median. */
  readonly p50Ms: number;
  /** The 95th percentile. */
  readonly p95Ms: number;
  /** The 99th percentile. */
  readonly p99Ms: number;
  /** The maximum. */
  readonly maxMs: number;
}

/** A latency histogram in constant memory, with three significant digits from one microsecond to ten minutes. */
export class LatencyRecorder {
  readonly #histogram: Histogram = hdr.build({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 600_000_000,
    numberOfSignificantValueDigits: 3,
    bitBucketSize: 32,
  });

  /** Records one latency, in milliseconds. */
  record(ms: number): void {
    this.#histogram.recordValue(Math.min(600_000_000, Math.max(1, Math.round(ms * 1000))));
  }

  /** Adds another histogram's samples to this one. */
  add(other: LatencyRecorder): void {
    this.#histogram.add(other.#histogram);
  }

  /** Returns the count, mean and percentiles. */
  summary(): LatencySummary {
    const histogram = this.#histogram;
    const at = (percentile: number): number => histogram.getValueAtPercentile(percentile) / 1000;
    const count = histogram.totalCount;
    if (count === 0) return { count: 0, meanMs: 0, p50Ms: 0, p95Ms: 0, p99Ms: 0, maxMs: 0 };
    return {
      count,
      meanMs: histogram.mean / 1000,
      p50Ms: at(50),
      p95Ms: at(95),
      p99Ms: at(99),
      maxMs: histogram.maxValue / 1000,
    };
  }
}
