import { keyToString } from '../memory/key-string.js';
import type { WriteBatch, WriteOperation } from '../write-batch.js';

export type PointOperation = Exclude<WriteOperation, { readonly kind: 'deleteRange' }>;

/** Heap bytes of an operation, its two typed arrays, and its map entry with the key as a string. */
const operationBytes = 360;

/** A set of changes that are written as one batch. It keeps only the newest change to each key. */
export class Layer {
  readonly #families = new Map<string, Map<string, PointOperation>>();
  #size = 0;
  #bytes = 0;

  get size(): number {
    return this.#size;
  }

  /** Approximate memory usage. */
  get bytes(): number {
    return this.#bytes;
  }

  add(operation: PointOperation): void {
    let family = this.#families.get(operation.family);
    if (family === undefined) this.#families.set(operation.family, (family = new Map()));
    const name = keyToString(operation.key);
    const before = family.get(name);
    if (before === undefined) this.#size += 1;
    else this.#bytes -= weightOf(before);
    this.#bytes += weightOf(operation);
    family.set(name, operation);
  }

  /** The change to a key, or undefined if this layer has none. */
  find(name: string, family: string): PointOperation | undefined {
    return this.#families.get(family)?.get(name);
  }

  writeTo(batch: WriteBatch): WriteBatch {
    for (const operations of this.#families.values()) {
      for (const operation of operations.values()) batch.operations.push(operation);
    }
    return batch;
  }
}

function weightOf(operation: PointOperation): number {
  return 2 * operation.key.length + (operation.kind === 'put' ? operation.value.length : 0) + operationBytes;
}
