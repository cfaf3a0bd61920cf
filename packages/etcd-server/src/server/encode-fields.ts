/** The maximum size of a tag and the varint of a safe integer. */
export const maxNumberBytes = 9;

/** Writes a tag and the varint of a safe integer. Returns the end offset. */
export function writeNumber(out: Uint8Array, start: number, tag: number, value: number): number {
  out[start] = tag;
  let at = start + 1;
  let rest = value;
  for (; rest > 0x7f; rest = Math.floor(rest / 0x80)) out[at++] = (rest % 0x80) | 0x80;
  out[at++] = rest;
  return at;
}

/** Returns the number of bytes that `writeNumber` writes for a value. */
export function numberBytes(value: number): number {
  let bytes = 2;
  for (let rest = value; rest > 0x7f; rest = Math.floor(rest / 0x80)) bytes += 1;
  return bytes;
}
