import type { MetricAdvice, MetricOptions } from '@opentelemetry/api';

/** client-go's buckets: `count` boundaries, each `factor` times the previous one. */
function steps(first: number, factor: number, count: number): MetricAdvice {
  return { explicitBucketBoundaries: Array.from({ length: count }, (_, i) => first * factor ** i) };
}

/** Half a millisecond to a day and a half, in seconds. */
export const callSeconds: MetricOptions = { unit: 's', advice: steps(0.0005, 2, 29) };
/** A tenth of a millisecond to 52 s, in seconds. */
export const lookupSeconds: MetricOptions = { unit: 's', advice: steps(0.0001, 2, 20) };
export const writtenKeys: MetricOptions = { unit: '{key}', advice: steps(1, 4, 17) };
export const writtenBytes: MetricOptions = { unit: 'By', advice: steps(16, 4, 17) };
/** A byte to half a gigabyte. */
export const entryBytes: MetricOptions = { unit: 'By', advice: steps(1, 2, 30) };
