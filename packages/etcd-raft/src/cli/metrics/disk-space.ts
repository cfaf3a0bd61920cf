import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { statfs } from 'node:fs/promises';
import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** The result of `statfs`, in blocks of `bsize` bytes. */
type Blocks = Readonly<Record<'bavail' | 'blocks' | 'bsize', number>>;

/** How long a scrape waits for a file system. */
const timeoutMs = 1_000;

/**
 * Exports the size and the free space of the file systems that hold these folders, by their label. A file system that
 * fails or hangs has no samples. It does not fail the scrape, and occupies only one thread.
 */
export function addDiskSpaceMetrics(
  registry: Registry,
  folders: Readonly<Record<'data' | 'wal', string>>,
  clock: Clock,
  read: (path: string) => Promise<Blocks> = statfs,
): void {
  const pending = new Map<string, Promise<Blocks>>();
  const blocksOf = (path: string): Promise<Blocks | undefined> => {
    const reading = pending.get(path) ?? read(path).finally(() => pending.delete(path));
    pending.set(path, reading);
    const deadline = clock.monotonic() + timeoutMs;
    return waitWithin(reading, clock, { deadline }, () => new Error('timed out')).catch(() => undefined);
  };
  for (const [name, help, field] of [
    ['etcd_disk_available_bytes', 'Free space that the member can use on the file system of a directory.', 'bavail'],
    ['etcd_disk_size_bytes', 'Size of the file system of a directory.', 'blocks'],
  ] as const) {
    const measure = async ([dir, path]: [string, string]): Promise<void> => {
      const found = await blocksOf(path);
      if (found === undefined) gauge.remove({ dir });
      else gauge.set({ dir }, found[field] * found.bsize);
    };
    const gauge: Gauge<'dir'> = new Gauge({
      name,
      help,
      labelNames: ['dir'],
      registers: [registry],
      collect: async () => void (await Promise.all(Object.entries(folders).map(measure))),
    });
  }
}
