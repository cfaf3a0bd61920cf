import { nextKey } from '@tikv-client/codec';
import { ConfigError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { RegionRequester } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { throwIfFailed } from './raw-error.js';

/**
 * An invalid `RawBatchPut`, with two TTLs and no pairs. A store rejects it before it writes anything, and the error
 * shows whether TTL is enabled.
 */
const probe = { context: undefined, pairs: [], cf: '', ttl: 0n, forCas: false, ttls: [1n, 1n] };
const ttlDisabled = /ttl is not enabled/i;
const ttlEnabled = /length of ttls/i;

/**
 * Reads the TTL of keys. A store without `storage.enable-ttl` panics on `RawGetKeyTTL`, and the client's options may be
 * wrong about the cluster. So a harmless probe goes first, until a store has confirmed that TTL is enabled.
 */
export class TtlReader {
  readonly #requester: RegionRequester;
  #isConfirmed = false;

  constructor(requester: RegionRequester) {
    this.#requester = requester;
  }

  /**
   * Resolves to the seconds left, to 0n if the key never expires, and to `undefined` if it is absent. Rejects with
   * `ConfigError` if TTL is disabled.
   */
  async read(key: Uint8Array, cf: string, { deadline, signal }: CallLimits): Promise<bigint | undefined> {
    const send = { key, deadline, signal, operation: 'raw getKeyTtl' };
    if (!this.#isConfirmed) {
      await this.#requester.send(commands.RawBatchPut, () => ({ ...probe }), send, assertTtlEnabled);
      this.#isConfirmed = true;
    }
    const ttl = await this.#requester.send(commands.RawGetKeyTTL, { context: undefined, key, cf }, send, (response) => {
      throwIfFailed('RawGetKeyTTL', response);
      return response.notFound ? undefined : response.ttl;
    });
    if (ttl !== 0n) return ttl;
    // Under API v2, a store reports a deleted key as one that never expires. A scan of the key tells them apart, and
    // does not transfer the value.
    const range = { startKey: key, endKey: nextKey(key), reverse: false };
    const scan = { context: undefined, ...range, limit: 1, keyOnly: true, cf };
    return this.#requester.send(commands.RawScan, scan, send, ({ kvs }) => (kvs.length === 0 ? undefined : ttl));
  }
}

function assertTtlEnabled(response: { readonly error: string }): void {
  if (ttlDisabled.test(response.error)) {
    throw new ConfigError(
      'raw.ttl',
      'the stores run API v1 without storage.enable-ttl, where getKeyTtl would crash them. ' +
        "Correct the options raw.ttl and apiVersion, or use a cluster with API 'v1ttl' or 'v2'",
    );
  }
  if (!ttlEnabled.test(response.error)) throwIfFailed('RawBatchPut', response);
}
