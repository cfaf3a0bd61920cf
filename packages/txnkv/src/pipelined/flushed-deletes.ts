import { compareBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { textOf } from '../arguments/bytes.js';

const { Op } = kvrpcpb;

/** Reads the transaction's flushed writes by `textOf` the key. An empty value is a delete. */
export type ReadFlushed = (keys: readonly Uint8Array[]) => Promise<ReadonlyMap<string, Uint8Array>>;

/**
 * Tracks the range of keys that a pipelined transaction has deleted in earlier flushes. A store checks an insert against committed
 * versions only, so it would report a key as existing although the transaction has deleted it.
 */
export class FlushedDeletes {
  #range: { first: Uint8Array; last: Uint8Array } | undefined;

  /** The mutations of the next flush, without existence checks on keys that the transaction has deleted. */
  async prepare(mutations: readonly kvrpcpb.Mutation[], read: ReadFlushed): Promise<readonly kvrpcpb.Mutation[]> {
    const suspects = mutations.filter(
      ({ op, key }) => (op === Op.Insert || op === Op.CheckNotExists) && this.#mayHave(key),
    );
    for (const { op, key } of mutations) if (op === Op.Del) this.#add(key);
    if (suspects.length === 0) return mutations;
    const flushed = await read(suspects.map(({ key }) => key));
    return mutations.flatMap((mutation) => {
      if (flushed.get(textOf(mutation.key))?.length !== 0) return [mutation];
      // A check stands for an insert that was deleted again, and the flushed delete covers that.
      return mutation.op === Op.Insert ? [{ ...mutation, op: Op.Put }] : [];
    });
  }

  #mayHave(key: Uint8Array): boolean {
    const range = this.#range;
    return range !== undefined && compareBytes(range.first, key) <= 0 && compareBytes(key, range.last) <= 0;
  }

  #add(key: Uint8Array): void {
    const range = (this.#range ??= { first: key, last: key });
    if (compareBytes(key, range.first) < 0) range.first = key;
    if (compareBytes(key, range.last) > 0) range.last = key;
  }
}
