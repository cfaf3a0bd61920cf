import { InvalidArgumentError, TooLargeError } from '@tikv-client/errors';
import type { FlagOp } from './key-flags.js';
import { applyFlagOps, persistentFlags } from './key-flags.js';
import { SortedNodes } from './sorted-nodes.js';
import type { KeyBounds } from '../../arguments/key-bounds.js';

/** Size limits of a transaction's write buffer. */
export interface MemBufferLimits {
  /** Maximum key size, in bytes. */
  readonly maxKeyBytes: number;
  /** Maximum size of a key and its value together, in bytes. */
  readonly maxEntryBytes: number;
  /** Maximum size of all keys and values, in bytes. */
  readonly maxTxnBytes: number;
  /** Whether a value may be empty. @default false */
  readonly allowEmptyValues?: boolean;
}

/** An entry of the write buffer. */
export interface MemEntry {
  readonly key: Uint8Array;
  /** The value. It is `tombstone` for a delete, and `undefined` if the entry has only flags. */
  readonly value: Uint8Array | undefined;
  /** Bits of `keyFlags`. */
  readonly flags: number;
}

/** A savepoint to which a transaction's writes can be reverted. */
export interface Checkpoint {
  /** Length of the undo log when the checkpoint was taken. */
  readonly position: number;
}

interface Node {
  readonly key: Uint8Array;
  value: Uint8Array | undefined;
  flags: number;
  /** Position of this node's latest entry in the undo log, or -1. */
  logged: number;
}

/** A key's state before a change. A key without an entry has no value and no flags. */
interface Undo extends MemEntry {
  /** Position of the key's previous entry in the undo log, or -1. */
  readonly before: number;
}

/** The value of a delete. Compare by identity: any other empty array is an empty value. */
export const tombstone: Uint8Array = new Uint8Array(0);

/**
 * A transaction's write buffer, in key order, with checkpoints. Reverting restores values and flags, except the flags
 * that record held locks. Iterators see writes that are made ahead of their position.
 */
export class MemBuffer {
  readonly #limits: MemBufferLimits;
  readonly #nodes = new SortedNodes<Node>();
  /** The undo log. It has at most one entry per key between two checkpoints, and none before the first. */
  readonly #log: Undo[] = [];
  /** The valid checkpoints, oldest first. */
  readonly #checkpoints: Checkpoint[] = [];
  #bytes = 0;
  #reverts = 0;

  constructor(limits: MemBufferLimits) {
    this.#limits = limits;
  }

  /** Number of keys, including those with only flags. */
  get count(): number {
    return this.#nodes.size;
  }

  /** Bytes of all keys and values. */
  get size(): number {
    return this.#bytes;
  }

  /** A counter that changes whenever a key is added or removed. Changed values are visible in existing entries. */
  get version(): number {
    return this.#nodes.version;
  }

  /** How often writes have been reverted. */
  get reverts(): number {
    return this.#reverts;
  }

  /** The entry of a key, or `undefined` if there is none. */
  get(key: Uint8Array): MemEntry | undefined {
    return this.#nodes.find(key);
  }

  /** The flags of a key, or 0 if it has no entry. */
  flags(key: Uint8Array): number {
    return this.#nodes.find(key)?.flags ?? 0;
  }

  /**
   * Writes a value. Key and value are kept, not copied. Throws `TooLargeError`, or `InvalidArgumentError` for an empty
   * value that is not allowed. The buffer is unchanged after an error.
   */
  set(key: Uint8Array, value: Uint8Array, ...ops: FlagOp[]): void {
    if (value.length === 0 && this.#limits.allowEmptyValues !== true) {
      throw new InvalidArgumentError('value', 'at least 1 byte long, unless txn.allowEmptyValues is set', '0 bytes');
    }
    this.#write(key, value, ops);
  }

  /** Marks a key as deleted. */
  delete(key: Uint8Array, ...ops: FlagOp[]): void {
    this.#write(key, tombstone, ops);
  }

  /**
   * Changes only a key's flags. It creates an entry without a value if needed, and removes an entry that becomes empty.
   */
  setFlags(key: Uint8Array, ...ops: FlagOp[]): void {
    if (key.length > this.#limits.maxKeyBytes) throw this.#keyTooLarge(key);
    const node = this.#change(key);
    node.flags = applyFlagOps(node.flags, ops);
    this.#dropEmpty(node);
  }

  /** Creates a checkpoint, which `revertToCheckpoint` can return to any number of times. */
  checkpoint(): Checkpoint {
    const newest = this.#checkpoints.at(-1);
    // Reuse the newest checkpoint if nothing has changed since it was taken.
    if (newest?.position === this.#log.length) return newest;
    const checkpoint = Object.freeze({ position: this.#log.length });
    this.#checkpoints.push(checkpoint);
    return checkpoint;
  }

  /** Reverts the writes made since the checkpoint, and invalidates later checkpoints. */
  revertToCheckpoint(checkpoint: Checkpoint): void {
    const index = this.#checkpoints.lastIndexOf(checkpoint);
    if (index < 0) {
      throw new InvalidArgumentError(
        'checkpoint',
        'a checkpoint of this transaction that has not been invalidated by an earlier revert',
      );
    }
    this.#checkpoints.length = index + 1;
    this.#reverts += 1;
    while (this.#log.length > checkpoint.position) this.#undo(this.#log.pop() as Undo);
  }

  /** Iterates over the written keys of the range, in order. */
  *iterate(range: KeyBounds, reverse = false): Generator<MemEntry, void, undefined> {
    for (const node of this.#nodes.range(range.start, range.end, reverse)) if (node.value !== undefined) yield node;
  }

  /** All entries in order, including those with only flags. The result is valid until the next change. */
  entries(): readonly MemEntry[] {
    return this.#nodes.all();
  }

  /** Frees the values, and keeps the keys and flags. Checkpoints can no longer be used. */
  discardValues(): void {
    this.#log.length = 0;
    this.#checkpoints.length = 0;
    for (const node of this.#nodes.all()) {
      node.logged = -1;
      if (node.value !== undefined) node.value = tombstone;
    }
  }

  #write(key: Uint8Array, value: Uint8Array, ops: readonly FlagOp[]): void {
    const { maxKeyBytes, maxEntryBytes, maxTxnBytes } = this.#limits;
    if (key.length > maxKeyBytes) throw this.#keyTooLarge(key);
    const entryBytes = key.length + value.length;
    if (entryBytes > maxEntryBytes) throw new TooLargeError({ what: 'entry', size: entryBytes, limit: maxEntryBytes });
    const there = this.#nodes.find(key);
    const bytes = this.#bytes + value.length + (there === undefined ? key.length : -(there.value?.length ?? 0));
    // A full transaction can still be made smaller.
    if (bytes > maxTxnBytes && bytes > this.#bytes) {
      throw new TooLargeError({ what: 'transaction', size: bytes, limit: maxTxnBytes });
    }
    const node = this.#change(key, there);
    this.#bytes += value.length - (node.value?.length ?? 0);
    node.value = value;
    node.flags = applyFlagOps(node.flags, ops);
  }

  /** Returns the node of a key that is about to change, after logging its state for the latest checkpoint. */
  #change(key: Uint8Array, there?: Node): Node {
    const node = there ?? this.#node(key);
    const newest = this.#checkpoints.at(-1);
    if (newest !== undefined && node.logged < newest.position) {
      this.#log.push({ key: node.key, value: node.value, flags: node.flags, before: node.logged });
      node.logged = this.#log.length - 1;
    }
    return node;
  }

  #undo({ key, value, flags, before }: Undo): void {
    const node = this.#node(key);
    this.#bytes += (value?.length ?? 0) - (node.value?.length ?? 0);
    node.value = value;
    node.logged = before;
    node.flags = (node.flags & persistentFlags) | (flags & ~persistentFlags);
    this.#dropEmpty(node);
  }

  #node(key: Uint8Array): Node {
    return this.#nodes.findOrInsert(key, () => {
      this.#bytes += key.length;
      return { key, value: undefined, flags: 0, logged: -1 };
    });
  }

  #dropEmpty({ key, value, flags }: Node): void {
    if (value !== undefined || flags !== 0) return;
    this.#nodes.remove(key);
    this.#bytes -= key.length;
  }

  #keyTooLarge(key: Uint8Array): TooLargeError {
    return new TooLargeError({ what: 'key', size: key.length, limit: this.#limits.maxKeyBytes });
  }
}
