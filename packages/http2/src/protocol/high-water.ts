/**
 * The number of queued bytes in one direction of a stream at which `send` returns false. `onDrain` is called below half
 * of it.
 */
export const highWaterBytes = 256 * 1024;

/** What a queued message counts for against `highWaterBytes`: its bytes, and the queue entry and callback it holds. */
export function queuedSize({ byteLength }: Uint8Array): number {
  return byteLength + 256;
}
