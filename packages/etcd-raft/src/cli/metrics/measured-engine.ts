import type { Awaitable, OrderedEngine } from '@tikv-client/engine';
import type { Clock } from '@tikv-client/runtime';
import { Histogram, exponentialBuckets } from 'prom-client';
import type { Registry } from 'prom-client';

/** Wraps an engine to measure write latency. A memory engine is returned unchanged. */
export function measuredEngine(engine: OrderedEngine, clock: Clock, registry: Registry): OrderedEngine {
  const seconds = new Histogram({
    name: 'etcd_disk_backend_commit_duration_seconds',
    help: 'Latency of writing applied changes to the disk engine, in seconds.',
    buckets: exponentialBuckets(0.001, 2, 14),
    registers: [registry],
  });
  if (!engine.isPersistent) return engine;
  const write: OrderedEngine['write'] = (batch, options): Awaitable<void> => {
    const begun = clock.monotonic();
    const observe = (): void => seconds.observe((clock.monotonic() - begun) / 1_000);
    const written = engine.write(batch, options);
    return written instanceof Promise ? written.then(observe) : observe();
  };
  return {
    write,
    families: engine.families,
    isPersistent: engine.isPersistent,
    get: (key, family) => engine.get(key, family),
    getMany: (keys, family) => engine.getMany(keys, family),
    iterate: (options, visit) => engine.iterate(options, visit),
    countKeys: (range, family) => engine.countKeys(range, family),
    approximateSize: (range, family) => engine.approximateSize(range, family),
    snapshot: () => engine.snapshot(),
    flush: () => engine.flush(),
    reclaim: () => engine.reclaim(),
    close: () => engine.close(),
  };
}
