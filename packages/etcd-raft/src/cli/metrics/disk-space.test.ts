import { SimulatedClock } from '@tikv-client/runtime';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { addDiskSpaceMetrics } from './disk-space.js';

test('a file system that hangs has no samples, is queried once, and does not hide the other', async () => {
  const [clock, registry] = [new SimulatedClock(), new Registry()];
  const queried: string[] = [];
  addDiskSpaceMetrics(registry, { data: '/fine', wal: '/hangs' }, clock, (path) => {
    queried.push(path);
    return path === '/fine' ? Promise.resolve({ bavail: 3, blocks: 10, bsize: 4096 }) : new Promise(() => undefined);
  });
  await clock.runUntil(registry.metrics());
  const text = (await clock.runUntil(registry.metrics()))!;
  expect(text.split('\n').filter((line) => line.startsWith('etcd_'))).toEqual([
    'etcd_disk_available_bytes{dir="data"} 12288',
    'etcd_disk_size_bytes{dir="data"} 40960',
  ]);
  expect(queried.filter((path) => path === '/hangs')).toHaveLength(1);
});
