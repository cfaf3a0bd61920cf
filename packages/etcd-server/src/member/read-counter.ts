import { Counter } from 'prom-client';
import type { Registry } from 'prom-client';

/** Registers a counter whose value is kept elsewhere, and is read on each scrape. */
export function readCounter(registry: Registry, name: string, help: string, read: () => number): void {
  const counter: Counter = new Counter({
    name,
    help,
    registers: [registry],
    collect: () => {
      counter.reset();
      counter.inc(read());
    },
  });
}
