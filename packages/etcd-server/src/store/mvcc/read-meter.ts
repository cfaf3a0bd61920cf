import type { KeyState } from './key-history.js';

/** The heap that a read takes for each key that it finds: the key's state, and the typed array of its record. */
export const foundKeyBytes = 256;

/** The heap that deleting one key takes until its write is complete: the tombstone, its engine write and its event. */
export const deletedKeyBytes = 560;

/** Accounts for the memory of one read. */
export interface ReadMeter {
  /**
   * Adds heap, and records that are about to be loaded, both in bytes. Negative numbers release memory. It throws to
   * end the read.
   */
  charge(heapBytes: number, recordBytes: number): void;
  /** Releases everything, because the read starts over. */
  reset(): void;
}

/** Returns the total size of the keys' records. */
export function recordBytesOf(states: readonly KeyState[]): number {
  let total = 0;
  for (const { bytes } of states) total += bytes;
  return total;
}
