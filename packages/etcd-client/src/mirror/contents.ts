import { equalBytes } from '@tikv-client/codec';
import { EtcdError } from '../call/etcd-error.js';
import type { KeyValue } from '../kv/key-value.js';
import type { MirrorChange } from './mirror.js';

/** The object overhead of one entry, in addition to the bytes of its key and value. */
const entryOverheadBytes = 1024;

export function sizeOf(kv: KeyValue | undefined): number {
  return kv === undefined ? 0 : entryOverheadBytes + kv.key.length + kv.value.length;
}

/**
 * The contents of a mirror, which is an in-memory copy of the keys under a prefix. An update is applied completely or
 * not at all.
 */
export class Contents<V> {
  readonly values = new Map<string, V>();
  readonly invalid = new Map<string, unknown>();
  readonly #stored = new Map<string, KeyValue>();
  readonly #decode: (kv: KeyValue) => V;
  readonly #maxBytes: number;
  #bytes = 0;
  #revision = 0n;

  constructor(decode: (kv: KeyValue) => V, maxBytes: number) {
    this.#decode = decode;
    this.#maxBytes = maxBytes;
  }

  get revision(): bigint {
    return this.#revision;
  }

  checkSize(bytes: number): void {
    if (bytes <= this.#maxBytes) return;
    const message = `the keys under the mirror's prefix need more than maxBytes (${this.#maxBytes})`;
    throw new EtcdError({ kind: 'mirrorTooLarge', message });
  }

  /** Replaces the contents with `listing`, a full read of the prefix, and returns the differences. */
  replace(listing: ReadonlyMap<string, KeyValue>, revision: bigint): MirrorChange<V>[] {
    const updates = new Map<string, KeyValue | undefined>();
    for (const key of this.#stored.keys()) if (!listing.has(key)) updates.set(key, undefined);
    for (const [key, kv] of listing) {
      const old = this.#stored.get(key);
      // After a restore, the same revision can hold another value.
      if (old?.modRevision !== kv.modRevision || !equalBytes(old.value, kv.value)) updates.set(key, kv);
    }
    return this.update(updates, revision);
  }

  /** Applies the latest state of each changed key, where `undefined` is a deletion. */
  update(updates: ReadonlyMap<string, KeyValue | undefined>, revision: bigint): MirrorChange<V>[] {
    let bytes = this.#bytes;
    for (const [key, kv] of updates) bytes += sizeOf(kv) - sizeOf(this.#stored.get(key));
    this.checkSize(bytes);
    this.#bytes = bytes;
    this.#revision = revision;
    return [...updates].flatMap(([key, kv]) => (kv === undefined ? this.#delete(key) : this.#put(key, kv)));
  }

  #put(key: string, kv: KeyValue): MirrorChange<V> {
    const previous = this.values.get(key);
    this.#stored.set(key, kv);
    try {
      const value = this.#decode(kv);
      this.values.set(key, value);
      this.invalid.delete(key);
      return { type: 'put', key, value, previous };
    } catch (error) {
      this.values.delete(key);
      this.invalid.set(key, error);
      return { type: 'invalid', key, error, previous };
    }
  }

  #delete(key: string): MirrorChange<V>[] {
    if (!this.#stored.delete(key)) return [];
    const previous = this.values.get(key);
    this.values.delete(key);
    this.invalid.delete(key);
    return [{ type: 'delete', key, previous }];
  }
}
