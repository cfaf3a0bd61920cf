/** Sorts after every latin1 string, and so represents "no upper bound". */
export const aboveAllKeys = '\u0100';

/** Up to this length, a loop is faster than a call into Node's native encoder. */
const maxLoopedKey = 32;

/** Keys are stored as latin1 strings, which sort in byte order and compare several times faster than buffers. */
export function keyToString(key: Uint8Array): string {
  return asBuffer(key).latin1Slice(0, key.length);
}

export function keyFromString(key: string): Uint8Array {
  if (key.length > maxLoopedKey) return Buffer.from(key, 'latin1');
  const bytes = Buffer.allocUnsafe(key.length);
  for (let at = 0; at < key.length; at += 1) bytes[at] = key.charCodeAt(at);
  return bytes;
}

/** Lower bound of a range. */
export function startToString(start: Uint8Array | undefined): string {
  return start === undefined ? '' : keyToString(start);
}

/** Upper bound of a range. An absent or empty one means unbounded. */
export function endToString(end: Uint8Array | undefined): string {
  return end === undefined || end.length === 0 ? aboveAllKeys : keyToString(end);
}

/** The native method behind `toString('latin1')`. Every Buffer has it, but Node's types omit it. */
interface Latin1Buffer extends Buffer {
  latin1Slice(start: number, end: number): string;
}

function asBuffer(bytes: Uint8Array): Latin1Buffer {
  return (
    Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  ) as Latin1Buffer;
}
