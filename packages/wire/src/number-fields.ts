import { defaultDecodeLimits } from './decode-limits.js';
import { BinaryReader } from './reader.js';

/**
 * Reads the first `count` fields of a protobuf message as numbers, starting with field 1 and using 0 for absent ones.
 * It skips everything else, so a long message is cheap, and its size is not limited.
 */
export function numberFields(message: Uint8Array, count: number): bigint[] {
  const fields = Array.from({ length: count }, () => 0n);
  const reader = new BinaryReader(message, { ...defaultDecodeLimits, maxBytes: Infinity });
  const end = reader.open();
  while (reader.pos < end) {
    const tag = reader.uint32();
    const [number, wireType] = [tag >>> 3, tag & 7];
    if (wireType === 0 && number <= count) fields[number - 1] = reader.int64();
    else reader.skip(tag);
  }
  return fields;
}
