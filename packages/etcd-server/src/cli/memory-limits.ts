import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import type { MemoryLimits } from '../server/memory-budget.js';

/** What Node reports about a process's memory, in bytes. */
export interface ProcessMemory {
  /** The words of `NODE_OPTIONS`, followed by Node's own arguments. */
  readonly nodeOptions: readonly string[];
  /** V8's `heap_size_limit`, which includes the young generation. */
  readonly heapSizeLimit: number;
  /** The limit of the control group. Without one it is undefined, 0 or huge, depending on Node's version. */
  readonly constrained: number | undefined;
  /** The machine's memory. */
  readonly total: number;
}

/** The old generation's share of `heap_size_limit` when V8 has chosen the sizes. It is at least this much. */
const oldGenerationShare = 0.9;

/** Returns the limits of a process, by default this one. Stored data lives in V8's old generation. */
export function memoryLimitsOf(memory: ProcessMemory = thisProcess()): MemoryLimits {
  const { nodeOptions, heapSizeLimit, constrained, total } = memory;
  const memoryLimitBytes = Math.min(total, constrained || Infinity);
  // V8 does not report the old generation's limit, and the young generation's size differs between versions.
  const last = (option: RegExp): number => Number([...nodeOptions.join(' ').matchAll(option)].at(-1)?.[1] ?? 0);
  // Node prefers the percentage if it has both.
  const givenBytes =
    Math.floor((memoryLimitBytes * last(/--max[-_]old[-_]space[-_]size[-_]percentage[= ]"?([\d.]+)/g)) / 100) ||
    last(/--max[-_]old[-_]space[-_]size="?(\d+)/g) * 1024 * 1024;
  return {
    heapLimitBytes: Math.min(heapSizeLimit, givenBytes || Math.floor(heapSizeLimit * oldGenerationShare)),
    memoryLimitBytes,
  };
}

/** Returns the words of `NODE_OPTIONS`, followed by Node's own arguments. */
export function nodeOptionsOfProcess(): string[] {
  return [...(process.env['NODE_OPTIONS'] ?? '').split(/\s+/), ...process.execArgv];
}

function thisProcess(): ProcessMemory {
  return {
    nodeOptions: nodeOptionsOfProcess(),
    heapSizeLimit: getHeapStatistics().heap_size_limit,
    constrained: process.constrainedMemory(),
    total: totalmem(),
  };
}
