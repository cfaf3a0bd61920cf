import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { BatchContext, RegionRequester, SendOptions, ShardJob } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { ownValue } from '../arguments/own-value.js';
import type { RawRoute } from '../arguments/route.js';
import type { ResolvedRawClientOptions } from '../options.js';
import { rawError, throwIfFailed } from '../raw-error.js';
import { alignPairs } from './align-pairs.js';
import type { ByteList } from './byte-list.js';
import type { PackedPairs } from './pack-pairs.js';
import { PackedPair } from './packed-pair.js';

type Items = Pick<ShardJob, 'count' | 'key' | 'bytes' | 'skip' | 'maxItems' | 'readsValues' | 'send'>;

/**
 * Runs multi-key calls. It groups the keys into requests by region, within the count and size limits, and sends several
 * requests in parallel.
 */
export class RawBatches {
  readonly #requester: RegionRequester;
  readonly #options: ResolvedRawClientOptions;

  constructor(requester: RegionRequester, options: ResolvedRawClientOptions) {
    this.#requester = requester;
    this.#options = options;
  }

  /** Values in the order of `keys`; undefined for those that are absent. */
  async get(keys: ByteList, cf: string, route: RawRoute, limits: CallLimits): Promise<(Uint8Array | undefined)[]> {
    const values = emptyList(keys.length);
    // Keeps each key view only until its request is built. A view object takes many times the memory of the key.
    const made = emptyList(keys.length);
    const take = (index: number): Uint8Array => {
      const key = made[index] ?? keys.at(index);
      made[index] = undefined;
      return key;
    };
    await this.#send(limits, {
      count: keys.length,
      key: (index) => (made[index] = keys.at(index)),
      bytes: (index) => keys.lengthOf(index),
      maxItems: this.#options.batchKeys,
      readsValues: true,
      send: (indexes, { region, deadline, signal, backoffer, items }) => {
        const requested = indexes.map(take);
        return this.#requester.sendToRegion(
          commands.RawBatchGet,
          { context: undefined, keys: requested, cf },
          // Written out, because V8 reads the fields of an object built by a spread more slowly.
          {
            region,
            deadline,
            signal,
            backoffer,
            items,
            replicaRead: route.replicaRead,
            matchLabels: route.matchLabels,
            operation: 'raw batchGet',
          } satisfies BatchContext & RawRoute & SendOptions,
          ({ pairs }) =>
            alignPairs(requested, pairs, (position, pair) => {
              if (pair.error !== undefined) throw rawError('RawBatchGet', pair.error.abort);
              const index = indexes[position];
              if (index !== undefined) values[index] = ownValue(pair.value);
            }),
        );
      },
    });
    return values;
  }

  async put({ keys, values, ttls, isOverwritten }: PackedPairs, cf: string, limits: CallLimits): Promise<void> {
    const { atomic, batchPairs } = this.#options;
    await this.#send(limits, {
      count: keys.length,
      key: (index) => keys.at(index),
      bytes: (index) => keys.lengthOf(index) + values.lengthOf(index),
      skip: isOverwritten,
      maxItems: batchPairs,
      send: async (indexes, context) => {
        const request = (): kvrpcpb.RawBatchPutRequest => ({
          context: undefined,
          // Built lazily, because a request may be queued, and pair objects take many times the memory of their bytes.
          get pairs() {
            return indexes.map((index) => new PackedPair(keys.at(index), values.at(index)));
          },
          cf,
          ttl: 0n,
          forCas: atomic,
          ttls: ttls === undefined ? [] : indexes.map((index) => ttls[index] ?? 0n),
        });
        return this.#requester.sendToRegion(
          commands.RawBatchPut,
          request,
          { ...context, operation: 'raw batchPut' },
          (response) => throwIfFailed('RawBatchPut', response),
        );
      },
    });
  }

  async delete(keys: ByteList, cf: string, limits: CallLimits): Promise<void> {
    const { atomic, batchKeys } = this.#options;
    await this.#send(limits, {
      count: keys.length,
      key: (index) => keys.at(index),
      bytes: (index) => keys.lengthOf(index),
      maxItems: batchKeys,
      send: async (indexes, context) =>
        this.#requester.sendToRegion(
          commands.RawBatchDelete,
          () => ({ context: undefined, keys: indexes.map((index) => keys.at(index)), cf, forCas: atomic }),
          { ...context, operation: 'raw batchDelete' },
          (response) => throwIfFailed('RawBatchDelete', response),
        ),
    });
  }

  #send({ deadline, signal }: CallLimits, items: Items): Promise<void> {
    const { batchBytes, batchConcurrency } = this.#options;
    const { count, key, bytes, skip, maxItems, readsValues, send } = items;
    // Written out, because V8 is slow to add fields after a spread.
    return this.#requester.sendShards({
      count,
      key,
      bytes,
      skip,
      maxItems,
      readsValues,
      send,
      maxBytes: batchBytes,
      concurrency: batchConcurrency,
      deadline,
      signal,
    });
  }
}

/** A list of `length` empty slots. `Array.from({ length })` and `push` cost several times as much. */
function emptyList(length: number): (Uint8Array | undefined)[] {
  const list: (Uint8Array | undefined)[] = [];
  list.length = length;
  return list.fill(undefined);
}
