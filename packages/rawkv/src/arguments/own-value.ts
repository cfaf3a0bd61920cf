/**
 * Returns a value that the caller owns. The decoder has already copied it, except that all empty values share one
 * array.
 */
export function ownValue(value: Uint8Array): Uint8Array {
  return value.length === 0 ? new Uint8Array(0) : value;
}
