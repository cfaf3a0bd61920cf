import { lowestLimits } from '../server/memory-budget.js';
import type { MemoryLimits } from '../server/memory-budget.js';
import type { MemoryEstimate } from '../store/memory-estimate.js';

const mib = 1024 * 1024;

/** Describes the limits that each engine needs for some data, and warns if `limits`, those of this process, are lower. */
export function memoryReport(
  { inMemory, onDisk }: Pick<MemoryEstimate, 'inMemory' | 'onDisk'>,
  limits: MemoryLimits = { heapLimitBytes: Infinity, memoryLimitBytes: Infinity },
): string {
  const lines = [
    'To accept writes with this data, each member of etcd-raft needs at least the following. Add room to grow.',
  ];
  const tooLarge: string[] = [];
  for (const [engine, memory] of Object.entries({ memory: inMemory, rocksdb: onDisk })) {
    const { heapLimitBytes, memoryLimitBytes } = lowestLimits(memory);
    const [heap, total] = [Math.ceil(heapLimitBytes / mib), Math.ceil(memoryLimitBytes / mib)];
    lines.push(`  --engine=${engine}: ${total} MiB of memory, and a heap of NODE_OPTIONS=--max-old-space-size=${heap}`);
    if (heapLimitBytes > limits.heapLimitBytes || memoryLimitBytes > limits.memoryLimitBytes) tooLarge.push(engine);
  }
  if (tooLarge.length > 0) {
    const [heap, total] = [Math.floor(limits.heapLimitBytes / mib), Math.floor(limits.memoryLimitBytes / mib)];
    lines.push(
      `Warning: this process has ${total} MiB of memory and a heap of ${heap} MiB, which is too little for --engine=${tooLarge.join(' or ')}.`,
    );
  }
  return `${lines.join('\n')}\n`;
}
