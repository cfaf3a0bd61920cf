import { decodeBytes, encodeBytes, encodedBytesLength } from '@tikv-client/codec';
import { maxTs, readUint64, uint64Size, writeUint64 } from './uint64.js';

/**
 * A user key in raw and in encoded form, so that a command encodes it only once. Requests, responses and locks use the
 * raw form, and the engine uses the memcomparable encoding. In the `default` and `write` column families, the encoded
 * key is followed by a bitwise-inverted timestamp, so that newer versions sort first. Such a key is called a version
 * key.
 */
export class MvccKey {
  readonly raw: Uint8Array;
  readonly encoded: Uint8Array;

  constructor(raw: Uint8Array, encoded: Uint8Array = asBuffer(encodeBytes(raw))) {
    this.raw = raw;
    this.encoded = encoded;
  }

  /** The engine key of the version at `ts`. Older versions of this user key sort after it. */
  version(ts: bigint): Uint8Array {
    const key = Buffer.allocUnsafe(this.encoded.length + uint64Size);
    key.set(this.encoded);
    writeUint64(key, this.encoded.length, ts ^ maxTs);
    return key;
  }

  /** A bound that sorts after every version of this key and before the next user key. */
  end(): Uint8Array {
    return afterKey(this.encoded);
  }
}

/** The engine converts every key to a Buffer. Converting once here avoids repeating that. */
function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** The timestamp at the end of a key in the `default` or `write` column family. */
export function versionTs(versionKey: Uint8Array): bigint {
  return readUint64(versionKey, versionKey.length - uint64Size) ^ maxTs;
}

/** The encoded user key of a version key. */
export function versionOwner(versionKey: Uint8Array): Uint8Array {
  return versionKey.subarray(0, versionKey.length - uint64Size);
}

/**
 * Whether a key in the `default` or `write` column family is a well-formed version key. A key written through RawKV may
 * not be.
 */
export function isVersionKey(key: Uint8Array): boolean {
  const length = key.length - uint64Size;
  if (length < encodedBytesLength(0)) return false;
  try {
    return decodeBytes(key).next === length;
  } catch {
    return false;
  }
}

/** The user key of an encoded key. */
export function rawKeyOf(encoded: Uint8Array): Uint8Array {
  return decodeBytes(encoded).value;
}

/** A bound that sorts after every version of an encoded user key and before the next user key. */
export function afterKey(encoded: Uint8Array): Uint8Array {
  // A copy: `slice` of a Buffer would be a view.
  const next = new Uint8Array(encoded);
  // The final marker byte is never 0xff, and no encoded key is a prefix of another.
  next[next.length - 1]! += 1;
  return next;
}

/** Whether a key in the `default` or `write` column family is a version of an encoded user key. */
export function isVersionOf(versionKey: Uint8Array, encoded: Uint8Array): boolean {
  if (versionKey.length !== encoded.length + uint64Size) return false;
  // Compare backwards, because adjacent keys usually differ near the end.
  for (let i = encoded.length - 1; i >= 0; i -= 1) {
    if (versionKey[i] !== encoded[i]) return false;
  }
  return true;
}
