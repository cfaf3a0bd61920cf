import type { StorageMode } from './storage-mode.js';

/** A decoded raw value: the user's bytes and their expiry in Unix seconds, which is 0 for never or without TTL. */
export interface RawValue {
  readonly value: Uint8Array;
  readonly expiresAt: bigint;
}

const expiryBytes = 8;
const timestampBytes = 8;
const maxU64 = (1n << 64n) - 1n;

/*
 * Under API v2 a stored value is the user's bytes, an optional expiry, a flag byte for the expiry, and the timestamp of
 * the write. A tombstone is only the timestamp.
 */
const withExpiry = 1;
const v2SuffixBytes = 1 + timestampBytes;

/**
 * Copies a value into its stored form. `ttl` is in seconds, 0 for none. Under API v2, the caller must then fill in the
 * timestamp with `setRawTimestamp`.
 */
export function encodeRawValue(mode: StorageMode, value: Uint8Array, ttl: bigint, nowSeconds: number): Uint8Array {
  if (mode === 'V1') return Buffer.from(value);
  let expiresAt = ttl === 0n ? 0n : BigInt(nowSeconds) + ttl;
  if (expiresAt > maxU64) expiresAt = maxU64;
  const expires = mode === 'V1ttl' || expiresAt !== 0n;
  const stored = Buffer.allocUnsafe(value.length + (expires ? expiryBytes : 0) + (mode === 'V2' ? v2SuffixBytes : 0));
  stored.set(value, 0);
  if (expires) stored.writeBigUInt64BE(expiresAt, value.length);
  if (mode === 'V2') stored[stored.length - v2SuffixBytes] = expires ? withExpiry : 0;
  return stored;
}

/** The stored value, or `undefined` if it has expired. */
export function decodeRawValue(mode: StorageMode, stored: Uint8Array, nowSeconds: number): RawValue | undefined {
  const found = decodeEvenIfExpired(mode, stored);
  return found.expiresAt !== 0n && found.expiresAt <= BigInt(nowSeconds) ? undefined : found;
}

export function decodeEvenIfExpired(mode: StorageMode, stored: Uint8Array): RawValue {
  if (mode === 'V1') return { value: stored, expiresAt: 0n };
  let length = stored.length;
  if (mode === 'V2') {
    length -= v2SuffixBytes;
    if (((stored[length] ?? 0) & withExpiry) === 0) return { value: stored.subarray(0, length), expiresAt: 0n };
  }
  length -= expiryBytes;
  return { value: stored.subarray(0, length), expiresAt: viewOf(stored).getBigUint64(length) };
}

/** The record of a deletion under API v2. */
export function encodeTombstone(ts: bigint): Uint8Array {
  const stored = new Uint8Array(timestampBytes);
  setRawTimestamp(stored, ts);
  return stored;
}

/** The timestamp of a stored value or a tombstone under API v2. */
export function rawTimestampOf(stored: Uint8Array): bigint {
  return viewOf(stored).getBigUint64(stored.length - timestampBytes);
}

export function setRawTimestamp(stored: Uint8Array, ts: bigint): void {
  viewOf(stored).setBigUint64(stored.length - timestampBytes, ts);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
