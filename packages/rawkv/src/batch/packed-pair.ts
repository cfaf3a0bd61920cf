import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * A pair of a batch put. It is a class to avoid V8's pretenuring: once an object literal's instances have been
 * long-lived, V8 allocates later ones in the old generation. A million dead pairs would then stay in memory until a
 * full collection.
 */
export class PackedPair implements kvrpcpb.KvPair {
  readonly error = undefined;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly commitTs = 0n;

  constructor(key: Uint8Array, value: Uint8Array) {
    this.key = key;
    this.value = value;
  }
}
