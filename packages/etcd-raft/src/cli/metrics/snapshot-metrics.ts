import type { Clock } from '@tikv-client/runtime';
import { Counter, exponentialBuckets, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';

/** Metrics of snapshot transfers to or from other members. */
export class SnapshotMetrics {
  readonly #clock: Clock;
  readonly #label: string;
  readonly #successes: Counter;
  readonly #failures: Counter;
  readonly #inFlight: Gauge;
  readonly #seconds: Histogram;

  constructor(direction: 'receive' | 'send', clock: Clock, registry: Registry) {
    this.#clock = clock;
    this.#label = direction === 'send' ? 'To' : 'From';
    const name = (what: string): string => `etcd_network_snapshot_${direction}_${what}`;
    const settings = { labelNames: [this.#label], registers: [registry] };
    this.#successes = new Counter({ name: name('success'), help: 'Total successful snapshot transfers.', ...settings });
    this.#failures = new Counter({ name: name('failures'), help: 'Total failed snapshot transfers.', ...settings });
    this.#inFlight = new Gauge({
      name: name('inflights_total'),
      help: 'Snapshot transfers in progress.',
      ...settings,
    });
    this.#seconds = new Histogram({
      name: name('total_duration_seconds'),
      help: 'Duration of successful snapshot transfers, in seconds.',
      buckets: exponentialBuckets(0.1, 2, 10),
      ...settings,
    });
  }

  /** Records the start of a transfer to or from `member`. Call the returned function when it finishes. */
  begin(member: string): (hasArrived: boolean) => void {
    const labels = { [this.#label]: member };
    const begun = this.#clock.monotonic();
    this.#inFlight.inc(labels);
    return (hasArrived) => {
      this.#inFlight.dec(labels);
      if (!hasArrived) return this.#failures.inc(labels);
      this.#successes.inc(labels);
      this.#seconds.observe(labels, (this.#clock.monotonic() - begun) / 1_000);
    };
  }
}
