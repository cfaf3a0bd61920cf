import type { WriteBatch, WriteOperation } from '../write-batch.js';
import { keyToString } from './key-string.js';

/**
 * A batch whose keys are converted to the strings that memory engines sort by. Create it once to write one batch to
 * several engines, such as replicas, which then share those strings. It omits operations that are added to `batch`
 * later.
 */
export class MemoryBatch {
  /** The original batch. */
  readonly batch: WriteBatch;
  /** The operations that `batch` had when this object was created. */
  readonly operations: readonly WriteOperation[];
  /** The converted key or range start of each operation, in the order of `operations`. */
  readonly sortKeys: readonly string[];

  constructor(batch: WriteBatch) {
    this.batch = batch;
    this.operations = batch.operations.slice();
    this.sortKeys = this.operations.map((operation) =>
      keyToString(operation.kind === 'deleteRange' ? operation.start : operation.key),
    );
  }
}
