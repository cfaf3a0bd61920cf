import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';
import { memoryBudget, memoryNeeded } from '../server/memory-budget.js';
import type { ByMemory, MemoryLimits } from '../server/memory-budget.js';
import type { ServedStore } from '../store/served-store.js';

/**
 * Exports a member's memory limits. If its store is in memory, it also exports the two numbers that decide on NOSPACE.
 */
export function addMemoryMetrics(registry: Registry, limits: MemoryLimits, store: Pick<ServedStore, 'memory'>): void {
  const add = (name: string, help: string, read: () => ByMemory): void => {
    const gauge: Gauge<'memory'> = new Gauge({
      name,
      help,
      labelNames: ['memory'],
      registers: [registry],
      collect: () => {
        for (const [memory, bytes] of Object.entries(read())) gauge.set({ memory }, bytes);
      },
    });
  };
  add('etcd_server_memory_limit_bytes', "The limits of V8's old generation and of the process.", () => ({
    heap: limits.heapLimitBytes,
    process: limits.memoryLimitBytes,
  }));
  if (store.memory === undefined) return;
  add('etcd_server_memory_budget_bytes', 'Needed memory above which writes are rejected.', () => memoryBudget(limits));
  add('etcd_server_memory_needed_bytes', 'Memory of the data, with a reserve for deleting or replacing it.', () =>
    memoryNeeded(store.memory!),
  );
}
