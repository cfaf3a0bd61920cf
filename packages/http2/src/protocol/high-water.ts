/** Bytes that may wait in one direction of a stream before `send` answers false; below half of it `onDrain` is called. */
export const highWaterBytes = 256 * 1024;

/** What a queued message counts for against `highWaterBytes`: its bytes, and the queue entry and callback it holds. */
export function queuedSize({ byteLength }: Uint8Array): number {
  return byteLength + 256;
}
