import { decodeBytes, encodeBytes } from '@tikv-client/codec';
import type { StorageMode } from '../../store/storage-mode.js';

/**
 * The form in which the engine stores a raw key: the client's bytes, or under API v2 their memcomparable form, which
 * region boundaries also use. Always a copy, because a request's bytes are views into its network buffer.
 *
 * Under API v2, a real store appends a timestamp and keeps older versions. No request can read older versions, so this
 * store keeps only the newest, with its timestamp in the value.
 */
export function rawEngineKey(mode: StorageMode, key: Uint8Array): Uint8Array {
  return mode === 'V2' ? encodeBytes(key) : Buffer.from(key);
}

/** A bound of a range of raw keys; empty stays unbounded. */
export function rawEngineBound(mode: StorageMode, key: Uint8Array): Uint8Array {
  return key.length === 0 ? key : rawEngineKey(mode, key);
}

export function rawUserKey(mode: StorageMode, stored: Uint8Array): Uint8Array {
  return mode === 'V2' ? decodeBytes(stored).value : stored;
}
