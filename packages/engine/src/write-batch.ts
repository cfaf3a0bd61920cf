/** One operation of a batch. `family` is always set. */
export type WriteOperation =
  | { readonly kind: 'put'; readonly key: Uint8Array; readonly value: Uint8Array; readonly family: string }
  | { readonly kind: 'delete'; readonly key: Uint8Array; readonly family: string }
  | {
      readonly kind: 'deleteRange';
      readonly start: Uint8Array;
      /** The exclusive end of the range. If it is empty, the range includes the last key. */
      readonly end: Uint8Array;
      readonly family: string;
    };

/** A list of operations that an engine applies atomically and in order. One batch can be written to several engines. */
export class WriteBatch {
  /** The operations, in order. */
  readonly operations: WriteOperation[] = [];

  /** Sets a key. The batch keeps both arrays, so do not modify them afterwards. */
  put(key: Uint8Array, value: Uint8Array, family = 'default'): this {
    this.operations.push({ kind: 'put', key, value, family });
    return this;
  }

  /** Deletes a key. */
  delete(key: Uint8Array, family = 'default'): this {
    this.operations.push({ kind: 'delete', key, family });
    return this;
  }

  /** Deletes the keys in `[start, end)`. An empty `end` means no upper bound, and an inverted range is empty. */
  deleteRange(start: Uint8Array, end: Uint8Array, family = 'default'): this {
    this.operations.push({ kind: 'deleteRange', start, end, family });
    return this;
  }

  /** Whether the batch has no operations. */
  get isEmpty(): boolean {
    return this.operations.length === 0;
  }
}
