import { deletedKeyBytes } from '../store/mvcc/read-meter.js';
import type { StoreMemory } from '../store/served-store.js';
import type { ResolvedServiceOptions } from './server-options.js';

export type MemoryLimits = Pick<ResolvedServiceOptions, 'heapLimitBytes' | 'memoryLimitBytes'>;

/** A number of bytes for V8's heap, and one for the whole process, which includes the heap. */
export type ByMemory = Readonly<Record<'heap' | 'process', number>>;

const mib = 1024 * 1024;

/** The share of a limit that the store may need. The rest is for calls in flight, the Raft log and garbage. */
const storeShare = 3 / 4;

/**
 * What a server takes besides its data, with a margin. The heap's figure matters for small limits, because V8 aborts a
 * process whose heap stays above 80 % of the limit during frequent collections.
 */
const emptyServerBytes: ByMemory = { heap: 24 * mib, process: 96 * mib };

/** The share of the heap that the store and one request may take together. */
const requestShare = 7 / 8;

/** Returns the memory that a store may need before the member raises NOSPACE. */
export function memoryBudget({ heapLimitBytes, memoryLimitBytes }: MemoryLimits): ByMemory {
  const share = (limit: number, empty: number): number => Math.floor(Math.max(limit * storeShare - empty, limit / 8));
  return {
    heap: share(heapLimitBytes, emptyServerBytes.heap),
    process: share(memoryLimitBytes, emptyServerBytes.process),
  };
}

/**
 * Returns the memory that a store needs: what it holds, and a reserve for the larger of two operations that a member
 * cannot reject. One is an entry that deletes every key. The other is a snapshot from the leader, which is loaded
 * beside the current state.
 */
export function memoryNeeded({ heapBytes, externalBytes, liveKeys }: StoreMemory): ByMemory {
  const withReserve = (held: number): number => held + Math.max(held, liveKeys * deletedKeyBytes);
  return { heap: withReserve(heapBytes), process: withReserve(heapBytes + externalBytes) };
}

/** Returns the lowest limits whose budget holds a store, and a MiB for the next write. */
export function lowestLimits(memory: StoreMemory): MemoryLimits {
  const needed = memoryNeeded(memory);
  const limitOf = (kind: keyof ByMemory): number => (needed[kind] + mib + emptyServerBytes[kind]) / storeShare;
  return { heapLimitBytes: limitOf('heap'), memoryLimitBytes: limitOf('process') };
}

/** Returns the heap that stored data can take before V8 is likely to abort the process. */
export function loadableHeap(heapLimitBytes: number): number {
  return Math.max(heapLimitBytes * requestShare - emptyServerBytes.heap, heapLimitBytes / 4);
}

/** Returns the heap that one request may take. A store that is far above its budget can still be read in pages. */
export function spareHeap({ heapLimitBytes }: MemoryLimits, memory: StoreMemory | undefined): number {
  const spare = heapLimitBytes * requestShare - emptyServerBytes.heap - (memory?.heapBytes ?? 0);
  return Math.max(spare, heapLimitBytes / 64);
}
