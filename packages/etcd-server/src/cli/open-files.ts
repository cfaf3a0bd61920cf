import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** Files and connections that the process has open, and may have: etcd tells both under names of its own beside those of every process. */
export function tellOpenFiles(registry: Registry): void {
  for (const [name, usual] of [
    ['os_fd_used', 'process_open_fds'],
    ['os_fd_limit', 'process_max_fds'],
  ] as const) {
    const source = registry.getSingleMetric(usual);
    // Only Linux tells.
    if (source === undefined) continue;
    const gauge: Gauge = new Gauge({
      name,
      help: `The same as ${usual}.`,
      registers: [registry],
      collect: async () => {
        const { values } = await source.get();
        if (values[0] !== undefined) gauge.set(values[0].value);
      },
    });
  }
}
