/**
 * The number of queued bytes in one direction of a stream at which `send` returns false. `onDrain` is called below half
 * of it.
 */
export const highWaterBytes = 256 * 1024;

/** Returns a message's size for `highWaterBytes`: its bytes, plus the overhead of its queue entry and callback. */
export function queuedSize({ byteLength }: Uint8Array): number {
  return byteLength + 256;
}
