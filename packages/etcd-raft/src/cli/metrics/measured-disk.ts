import type { Clock, Disk, DiskFile } from '@tikv-client/runtime';
import { Gauge, Histogram, exponentialBuckets } from 'prom-client';
import type { Registry } from 'prom-client';

const observationBatchSize = 256;

/** Wraps a disk to measure WAL latency and bytes written. Only WAL files are opened with `durable`. */
export function measuredDisk(disk: Disk, clock: Clock, registry: Registry): Disk {
  const registers = [registry];
  // Observations are buffered, because recording each one at once costs about 1% of the time of a single put.
  let buffered: number[] = [];
  const flush = (): void => {
    for (const ms of buffered) seconds.observe(ms / 1_000);
    buffered = [];
  };
  const seconds: Histogram = new Histogram({
    name: 'etcd_disk_wal_fsync_duration_seconds',
    help: 'Latency of making a WAL write durable, in seconds.',
    buckets: exponentialBuckets(0.001, 2, 14),
    registers,
    collect: flush,
  });
  let bytes = 0;
  const written: Gauge = new Gauge({
    name: 'etcd_disk_wal_write_bytes_total',
    help: 'Total bytes written to the WAL.',
    registers,
    collect: () => written.set(bytes),
  });
  const measured = (file: DiskFile): DiskFile => ({
    append: async (added) => {
      const begun = clock.monotonic();
      await file.append(added);
      if (buffered.push(clock.monotonic() - begun) >= observationBatchSize) flush();
      bytes += added.length;
    },
    size: () => file.size(),
    read: (offset, length) => file.read(offset, length),
    truncate: (size) => file.truncate(size),
    sync: () => file.sync(),
    close: () => file.close(),
  });
  return {
    open: async (path, options) => {
      const file = await disk.open(path, options);
      return options?.durable === true ? measured(file) : file;
    },
    lock: () => disk.lock(),
    list: (folder) => disk.list(folder),
    makeFolder: (path) => disk.makeFolder(path),
    rename: (from, to) => disk.rename(from, to),
    remove: (path) => disk.remove(path),
    syncFolder: (path) => disk.syncFolder(path),
  };
}
