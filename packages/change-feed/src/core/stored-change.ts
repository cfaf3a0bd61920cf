import type { Change, ChangeDecoder, UndecodableChange } from '../api/change-feed.js';

/**
 * A change while it waits for delivery. Bytes are latin1 strings: a string does not retain the response's network
 * buffer, has a tenth of the overhead of a `Uint8Array`, and compares in byte order.
 */
export interface StoredChange {
  readonly commitTs: bigint;
  readonly startTs: bigint;
  /** Without the keyspace prefix. */
  readonly key: string;
  /** Undefined for a deletion. */
  readonly value: string | undefined;
  /** Empty if the key was absent or empty, or if previous values are not wanted. */
  readonly previous: string;
  /** 0n for no expiry. */
  readonly expiresAtSeconds: bigint;
}

/**
 * V8's memory overhead for a change: the object, its bigints, the headers of its strings, and its slot in the buffer.
 */
const overheadBytes = 256;
/**
 * V8 keeps typed arrays up to this length on its heap. Passing such an array to a native function would move it off the
 * heap.
 */
const maxOnHeapBytes = 64;

const { latin1Slice, latin1Write } = Buffer.prototype as {
  latin1Slice: (this: Uint8Array, start: number, end: number) => string;
  latin1Write: (this: Uint8Array, text: string, offset: number, length: number) => number;
};

/** The memory that a stored change occupies, in bytes. */
export function sizeOf({ key, value, previous }: StoredChange): number {
  return overheadBytes + key.length + (value?.length ?? 0) + previous.length;
}

/** The order of delivery. Zero means that both are the same change. */
export function compareChanges(a: StoredChange, b: StoredChange): number {
  if (a.commitTs !== b.commitTs) return a.commitTs < b.commitTs ? -1 : 1;
  if (a.startTs !== b.startTs) return a.startTs < b.startTs ? -1 : 1;
  return a.key < b.key ? -1 : a.key === b.key ? 0 : 1;
}

/** The bytes from `start` on, as a latin1 string. */
export function toText(bytes: Uint8Array, start = 0): string {
  return bytes.length <= start ? '' : latin1Slice.call(bytes, start, bytes.length);
}

/** The bytes of a latin1 string, in memory that the caller owns. */
export function toBytes(text: string): Uint8Array {
  const { length } = text;
  const bytes = new Uint8Array(length);
  if (length > maxOnHeapBytes) latin1Write.call(bytes, text, 0, length);
  else for (let i = 0; i < length; i += 1) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** A stored change in the form that the consumer receives. */
export function toChange<K, V>(stored: StoredChange, decoder: ChangeDecoder<K, V>): Change<K, V> {
  const { commitTs, startTs, expiresAtSeconds } = stored;
  const key = decoder.key(toBytes(stored.key));
  const previous = stored.previous === '' ? undefined : decoder.value(toBytes(stored.previous), key);
  if (stored.value === undefined) return { type: 'delete', key, previous, commitTs, startTs };
  const put = {
    type: 'put',
    key,
    value: decoder.value(toBytes(stored.value), key),
    previous,
    commitTs,
    startTs,
  } as const;
  return expiresAtSeconds === 0n ? put : { ...put, expiresAtSeconds };
}

/** As `toChange`, but the decoder's errors become part of the result. */
export function toChangeOrError<K, V>(
  stored: StoredChange,
  decoder: ChangeDecoder<K, V>,
): Change<K, V> | UndecodableChange<K, V> {
  let key: K | undefined;
  let before: Pick<Change<K, V>, 'previous' | 'previousError'> = { previous: undefined };
  try {
    key = decoder.key(toBytes(stored.key));
    try {
      if (stored.previous !== '') before = { previous: decoder.value(toBytes(stored.previous), key) };
    } catch (error) {
      // An undecodable previous value must not turn a valid new value into an error, so the change is still delivered.
      before = { previous: undefined, previousError: error as Error };
    }
    return { ...toChange({ ...stored, previous: '' }, decoder), ...before };
  } catch (error) {
    const { commitTs, startTs, value } = stored;
    const bytes = { storedKey: toBytes(stored.key), storedValue: value === undefined ? undefined : toBytes(value) };
    return { type: 'error', error: error as Error, key, ...before, ...bytes, commitTs, startTs };
  }
}
