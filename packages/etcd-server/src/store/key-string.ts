/** Keys as latin1 strings: their order is byte order, and they compare several times faster than buffers. */
export type KeyString = string;

export function keyToString(key: Uint8Array): KeyString {
  const buffer = Buffer.isBuffer(key) ? key : Buffer.from(key.buffer, key.byteOffset, key.byteLength);
  return buffer.latin1Slice(0, buffer.length);
}

export function keyFromString(key: KeyString): Uint8Array {
  return Buffer.from(key, 'latin1');
}

declare global {
  interface Buffer {
    /** The primitive behind `toString('latin1')`. Every Node buffer has it, but Node's types omit it. */
    latin1Slice(start: number, end: number): string;
  }
}
