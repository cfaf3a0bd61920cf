import type { Meter } from '@opentelemetry/api';
import { metricPrefix } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import type { TimestampOracle } from '@tikv-client/txnkv';
import { callSeconds } from './instruments.js';

/** Measures how long transactions wait for their timestamps. */
export function observedOracle(
  oracle: TimestampOracle,
  meter: Meter,
  clock: Pick<Clock, 'monotonic'>,
): TimestampOracle {
  const description = 'Time spent waiting for timestamps from PD';
  const seconds = meter.createHistogram(`${metricPrefix}ts_future_wait_seconds`, { ...callSeconds, description });
  return {
    getTimestamp: async (options) => {
      const start = clock.monotonic();
      try {
        return await oracle.getTimestamp(options);
      } finally {
        seconds.record((clock.monotonic() - start) / 1000);
      }
    },
  };
}
