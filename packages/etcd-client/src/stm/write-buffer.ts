import { compareBytes, isEmptyRange, nextKey, rangeContains } from '@tikv-client/codec';
import type { KeyRange } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { KeyOrRange, WireRange } from '../arguments/key-range.js';
import { operation } from '../kv/txn.js';
import type { Operation } from '../kv/txn.js';

export interface BufferedPut {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: bigint;
  readonly ignoreValue?: boolean | undefined;
  readonly ignoreLease?: boolean | undefined;
}

/** Returns the effect of a put on the earlier state of its key, whose value or lease it may keep. */
export function overlay(put: BufferedPut, earlier: BufferedPut): BufferedPut {
  const { value, ignoreValue } = put.ignoreValue === true ? earlier : put;
  const { lease, ignoreLease } = put.ignoreLease === true ? earlier : put;
  return { key: put.key, value, ignoreValue, lease, ignoreLease };
}

/** Whether a put keeps the value or lease of its key. */
export function isPartial(put: BufferedPut): boolean {
  return put.ignoreValue === true || put.ignoreLease === true;
}

/** Returns a string that identifies a key in a `Map`. */
export function idOf(key: Uint8Array): string {
  return Buffer.from(key).toString('latin1');
}

/** The pending writes of a software transaction. A later write of a key replaces an earlier one. */
export class WriteBuffer {
  readonly #puts = new Map<string, BufferedPut>();
  readonly #deletedKeys = new Map<string, Uint8Array>();
  readonly #deletedRanges: KeyRange[] = [];

  put(put: BufferedPut): void {
    if (put.ignoreLease === true && put.lease !== 0n)
      throw new InvalidArgumentError('lease', 'omitted if keepLease is set');
    const earlier = isPartial(put) ? this.find(put.key) : undefined;
    if (earlier === 'deleted') throw new InvalidArgumentError('key', 'an existing key, to keep its value or lease');
    const id = idOf(put.key);
    this.#deletedKeys.delete(id);
    this.#puts.set(id, earlier === undefined ? put : overlay(put, earlier));
  }

  delete({ key, rangeEnd }: WireRange): void {
    if (rangeEnd.length === 0) {
      this.#puts.delete(idOf(key));
      this.#deletedKeys.set(idOf(key), key);
      return;
    }
    const isUnbounded = rangeEnd.length === 1 && rangeEnd[0] === 0;
    const range = { startKey: key, endKey: isUnbounded ? new Uint8Array(0) : rangeEnd };
    for (const [id, put] of this.#puts) if (rangeContains(range, put.key)) this.#puts.delete(id);
    this.#deletedRanges.push(range);
  }

  /** Returns the pending write of a key, or `undefined` if there is none. */
  find(key: Uint8Array): BufferedPut | 'deleted' | undefined {
    const id = idOf(key);
    const put = this.#puts.get(id);
    if (put !== undefined) return put;
    const isDeleted = this.#deletedKeys.has(id) || this.#deletedRanges.some((range) => rangeContains(range, key));
    return isDeleted ? 'deleted' : undefined;
  }

  /** Returns the keys and ranges that are written. */
  targets(): KeyOrRange[] {
    return [...this.#deletions(), ...this.#putKeys()];
  }

  operations(): Operation[] {
    const puts = [...this.#puts.values()].map(({ key, value, lease, ignoreValue, ignoreLease }) =>
      operation.put(key, value, { lease, ignoreValue, keepLease: ignoreLease }),
    );
    return [...this.#deletions().map((range) => operation.delete(range)), ...puts];
  }

  #putKeys(): Uint8Array[] {
    return [...this.#puts.values()].map(({ key }) => key);
  }

  /** etcd rejects a transaction that both deletes and puts a key, so the ranges are split around the later puts. */
  #deletions(): KeyOrRange[] {
    const kept = this.#putKeys().sort(compareBytes);
    const ranges = this.#deletedRanges
      .flatMap((range) => splitAround(range, kept))
      .map(({ startKey, endKey }) => (endKey.length === 0 ? { start: startKey } : { start: startKey, end: endKey }));
    return [...this.#deletedKeys.values(), ...ranges];
  }
}

function splitAround(range: KeyRange, sortedKeys: readonly Uint8Array[]): KeyRange[] {
  const inside = sortedKeys.filter((key) => rangeContains(range, key));
  return [range.startKey, ...inside.map((key) => nextKey(key))]
    .map((startKey, index) => ({ startKey, endKey: inside[index] ?? range.endKey }))
    .filter((part) => !isEmptyRange(part));
}
