import { Counter, exponentialBuckets, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';
import { logicalBits } from '../read/tikv-access.js';
import type { SequencerMeter } from '../sequencer/sequencer.js';

/** Adds to a registry the metrics that a front end reports while it is the sequencer. */
export function sequencerMetrics(registry: Registry): SequencerMeter {
  const registers = [registry];
  const durations = new Histogram({
    name: 'etcd_tikv_batch_duration_seconds',
    help: 'Time from the start of a batch to its commit in TiKV.',
    buckets: exponentialBuckets(0.001, 2, 15),
    registers,
  });
  const sizes = new Histogram({
    name: 'etcd_tikv_batch_commands',
    help: 'Commands per committed batch.',
    buckets: exponentialBuckets(1, 2, 11),
    registers,
  });
  const failures = new Counter({
    name: 'etcd_tikv_batch_failures_total',
    help: 'Batches that TiKV did not commit, and that were retried.',
    registers,
  });
  const spaceRejections = new Counter({
    name: 'etcd_tikv_disk_full_rejections_total',
    help: 'Commands that were rejected because TiKV is out of disk space.',
    registers,
  });
  const barrier = new Gauge({
    name: 'etcd_tikv_gc_barrier_timestamp_seconds',
    help: 'Unix time of the GC barrier that the sequencer has set. Other front ends report no value.',
    registers,
  });
  barrier.remove();
  return {
    batchCommitted(commands, ms) {
      sizes.observe(commands);
      durations.observe(ms / 1000);
    },
    stopped: () => barrier.remove(),
    batchFailed: () => failures.inc(),
    rejectedForSpace: () => spaceRejections.inc(),
    barrierSet: (timestamp) => barrier.set(Number(timestamp >> logicalBits) / 1000),
  };
}
