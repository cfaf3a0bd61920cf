import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import { leavesLock } from '../commit/mutation-plan.js';
import { bufferBatchGetRequest } from '../request/buffer-batch-get.js';
import type { RequestComponents } from '../request/components.js';
import { keyErrorOf } from '../request/key-error.js';
import { readMvccInfo } from '../snapshot/read-history.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import { KeySpan } from './key-span.js';

const { Op } = kvrpcpb;
const nothing = new Uint8Array(0);

/** Values by `textOf` the key. A delete is `tombstone`. */
type Values = Map<string, Uint8Array>;

/** The writes that a pipelined transaction has sent to the stores, where they are locks. */
export class FlushedWrites {
  /** The keys that may have a lock. */
  readonly locked = new KeySpan();
  readonly #deleted = new KeySpan();
  /** The keys that were given an empty value. */
  readonly #emptied = new KeySpan();
  /**
   * Reads in flight that may need a second request for a key (see `#read`). The next flush waits for them, because that
   * flush could otherwise overwrite the key between the two requests.
   */
  readonly #reads = new Set<Promise<unknown>>();
  readonly #components: RequestComponents;
  readonly #startTs: bigint;

  constructor(components: RequestComponents, startTs: bigint) {
    this.#components = components;
    this.#startTs = startTs;
  }

  /** Reads the flushed writes of these keys. Keys without one are omitted. */
  async read(keys: readonly Uint8Array[], limits: CallLimits): Promise<Values> {
    const reading = this.#read(keys, limits);
    if (this.#components.settings.allowEmptyValues) this.#reads.add(reading);
    try {
      return await reading;
    } finally {
      this.#reads.delete(reading);
    }
  }

  /**
   * Records the mutations of the next flush, and returns them without existence checks on keys that the transaction has deleted. A store
   * checks an insert against committed versions only, so it would report such a key as existing.
   */
  async prepare(mutations: readonly kvrpcpb.Mutation[], limits: CallLimits): Promise<readonly kvrpcpb.Mutation[]> {
    await Promise.allSettled(this.#reads);
    const suspects = mutations
      .filter(({ op, key }) => (op === Op.Insert || op === Op.CheckNotExists) && this.#deleted.mayHave(key))
      .map(({ key }) => key);
    const flushed = suspects.length === 0 ? undefined : await this.#read(suspects, limits);
    for (const mutation of mutations) {
      if (!leavesLock(mutation)) continue;
      const { op, key, value } = mutation;
      this.locked.add(key);
      if (value.length === 0) (op === Op.Del ? this.#deleted : this.#emptied).add(key);
    }
    if (flushed === undefined) return mutations;
    return mutations.flatMap((mutation) => {
      if (flushed.get(textOf(mutation.key)) !== tombstone) return [mutation];
      // The key's flushed write is a delete, so an insert becomes a plain put. An existence check stands for an insert
      // that was deleted again, and is dropped because the flushed delete already has that effect.
      return mutation.op === Op.Insert ? [{ ...mutation, op: Op.Put }] : [];
    });
  }

  /**
   * A store returns an empty value for both a flushed delete and a flushed empty value. If the key could have either, a
   * second request reads the type of its lock.
   */
  async #read(keys: readonly Uint8Array[], limits: CallLimits): Promise<Values> {
    const found: Values = new Map();
    for (const { key, value } of await this.#readLocks(keys, limits)) {
      if (value.length > 0) found.set(textOf(key), value);
      else if (!this.#emptied.mayHave(key)) found.set(textOf(key), tombstone);
      else if (!this.#deleted.mayHave(key)) found.set(textOf(key), value);
      else {
        const lock = (await readMvccInfo(this.#components, key, limits))?.lock;
        if (lock?.startTs === this.#startTs) found.set(textOf(key), lock.type === Op.Del ? tombstone : value);
      }
    }
    return found;
  }

  async #readLocks(keys: readonly Uint8Array[], limits: CallLimits): Promise<kvrpcpb.KvPair[]> {
    const { requester, settings } = this.#components;
    const found: kvrpcpb.KvPair[] = [];
    const key = (index: number): Uint8Array => keys[index] ?? nothing;
    await requester.sendShards({
      count: keys.length,
      key,
      bytes: (index) => key(index).length,
      maxItems: settings.batchGetKeys,
      maxBytes: settings.batchGetBytes,
      readsValues: true,
      deadline: limits.deadline,
      signal: limits.signal,
      send: async (indexes, batch) =>
        requester.sendToRegion(
          commands.KvBufferBatchGet,
          bufferBatchGetRequest(this.#startTs, indexes.map(key)),
          { ...batch, operation: 'read of flushed writes' },
          ({ error, pairs }) => {
            if (error !== undefined) throw keyErrorOf(error, settings.redactKeys);
            for (const pair of pairs) {
              if (pair.error !== undefined) throw keyErrorOf(pair.error, settings.redactKeys);
              found.push(pair);
            }
          },
        ),
    });
    return found;
  }
}
