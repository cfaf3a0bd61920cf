import type { StoreSpace } from './store-space.js';
import type { StoreState } from './store-state.js';

/** Throws if a state that is being loaded has outgrown `maxBytes`. V8 would soon abort without naming a remedy. */
export function checkHeap(space: StoreSpace, { keys, leases }: StoreState, maxBytes: number): void {
  if (space.memoryUse.heapBytes + keys.index.heapBytes + leases.heapBytes <= maxBytes) return;
  throw new RangeError(
    'the data does not fit in the JavaScript heap: raise --max-old-space-size in NODE_OPTIONS. "etcd-raft snapshot restore FILE --check" prints the heap that a backup needs',
  );
}
