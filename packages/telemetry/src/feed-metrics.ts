import type { Meter, ObservableResult } from '@opentelemetry/api';
import type { ChangeFeedSnapshot, FeedObserver } from '@tikv-client/change-feed';
import { extractPhysical } from '@tikv-client/codec';
import { metricPrefix } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';

export interface FeedMetricSources {
  readonly feeds: () => readonly ChangeFeedSnapshot[];
  readonly clock: Clock;
  /** Unregisters the gauges when aborted. */
  readonly closing: AbortSignal;
}

/** Registers the metrics of a client's change feeds. The gauges report nothing while no feed is open. */
export function feedMetrics(meter: Meter, { feeds, clock, closing }: FeedMetricSources): FeedObserver {
  const gauge = (name: string, description: string, value: (open: readonly ChangeFeedSnapshot[]) => number): void => {
    const instrument = meter.createObservableGauge(`${metricPrefix}change_feed_${name}`, { description });
    const callback = (result: ObservableResult): void => {
      const open = feeds();
      if (open.length > 0) result.observe(value(open));
    };
    instrument.addCallback(callback);
    closing.addEventListener('abort', () => instrument.removeCallback(callback), { once: true });
  };
  gauge('buffered_bytes', 'Memory that open change feeds hold', (open) =>
    open.reduce((sum, { bufferedBytes }) => sum + bufferedBytes, 0),
  );
  gauge('lag_seconds', 'Age of the oldest resolved timestamp among open change feeds', (open) =>
    Math.max(0, ...open.map(({ resolvedTs }) => (clock.now() - extractPhysical(resolvedTs)) / 1000)),
  );
  const counter = (name: string, description: string) =>
    meter.createCounter(`${metricPrefix}change_feed_${name}_total`, { description });
  const changes = counter('changes', 'Changes that change feeds have delivered');
  const retries = counter('retries', 'Failures that change feeds have retried');
  const pauses = counter('pauses', 'Times that a change feed paused because its buffer was full');
  return {
    onBatch: (count) => changes.add(count),
    onRetry: (reason) => retries.add(1, { type: reason }),
    onPause: () => pauses.add(1),
  };
}
