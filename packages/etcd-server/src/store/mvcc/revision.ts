/**
 * A position in a store's history: `main` counts writes, and `sub` the changes within one. They are numbers because a
 * million writes per second would take 285 years to exceed the safe integers.
 */
export interface Revision {
  readonly main: number;
  readonly sub: number;
}

const separator = 0x5f;
const tombstoneMark = 0x74;

/**
 * Encodes the engine key of a record as etcd does: both numbers big-endian with `_` between, and `t` after a tombstone.
 */
export function revisionKey(main: number, sub: number, tombstone: boolean): Uint8Array {
  const key = Buffer.allocUnsafe(tombstone ? 18 : 17);
  key.writeUInt32BE(Math.floor(main / 0x1_0000_0000), 0);
  key.writeUInt32BE(main >>> 0, 4);
  key[8] = separator;
  key.writeUInt32BE(Math.floor(sub / 0x1_0000_0000), 9);
  key.writeUInt32BE(sub >>> 0, 13);
  if (tombstone) key[17] = tombstoneMark;
  return key;
}

export function decodeRevisionKey(key: Uint8Array): Revision & { readonly tombstone: boolean } {
  return { main: readUint64(key, 0), sub: readUint64(key, 9), tombstone: key.length === 18 };
}

/** Reads byte by byte: creating a `DataView` for each record costs more than the rest of the decoding. */
function readUint64(bytes: Uint8Array, start: number): number {
  if (bytes.length < start + 8) throw new RangeError('a revision key is too short');
  let value = 0;
  for (let at = start; at < start + 8; at += 1) value = value * 0x100 + bytes[at]!;
  return value;
}
