import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** Exports the number and limit of open file descriptors under etcd's metric names, besides the standard ones. */
export function addOpenFileMetrics(registry: Registry): void {
  for (const [name, standardName] of [
    ['os_fd_used', 'process_open_fds'],
    ['os_fd_limit', 'process_max_fds'],
  ] as const) {
    const source = registry.getSingleMetric(standardName);
    // Only Linux reports them.
    if (source === undefined) continue;
    const gauge: Gauge = new Gauge({
      name,
      help: `The same as ${standardName}.`,
      registers: [registry],
      collect: async () => {
        const { values } = await source.get();
        if (values[0] !== undefined) gauge.set(values[0].value);
      },
    });
  }
}
