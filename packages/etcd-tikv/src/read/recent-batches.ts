import type { Change } from '@tikv-client/etcd-server/internal/state';
import type { LogRow } from '../format/log-row.js';
import { rowCost } from './budget.js';

/** All changes of a batch: the commands that one TiKV transaction committed. */
export interface BatchChanges extends LogRow {
  /** For each change, the key's record in the revision before, if the sequencer had it. */
  readonly previous: readonly (Uint8Array | undefined)[];
}

/** Estimates the memory of a batch's changes. */
export function batchCost({ changes, previous }: BatchChanges): number {
  let cost = 0;
  for (const [at, { record }] of changes.entries()) cost += rowCost(record.length + (previous[at]?.length ?? 0));
  return cost;
}

const maxCost = 8 * 1024 * 1024;

/** An in-memory cache of the latest batches, without gaps. It serves watchers and reads that are slightly behind. */
export class RecentBatches {
  /** The entries before the index `#first` have been evicted. */
  #batches: (BatchChanges | undefined)[] = [];
  #first = 0;
  #cost = 0;

  /** Adds the batch that follows the latest one. */
  add(batch: BatchChanges): void {
    this.#batches.push(batch);
    this.#cost += batchCost(batch);
    while (this.#cost > maxCost) {
      this.#cost -= batchCost(this.#batches[this.#first]!);
      this.#batches[this.#first++] = undefined;
    }
    if (2 * this.#first > this.#batches.length) {
      this.#batches = this.#batches.slice(this.#first);
      this.#first = 0;
    }
  }

  clear(): void {
    this.#batches = [];
    this.#first = 0;
    this.#cost = 0;
  }

  /** Returns the batch that wrote a revision, if it is cached. */
  find(revision: number): BatchChanges | undefined {
    const after = firstIndex(this.#first, this.#batches.length, (at) => this.#batches[at]!.baseRevision >= revision);
    const batch = this.#batches[after - 1];
    return batch !== undefined && revision <= batch.changes.at(-1)!.main ? batch : undefined;
  }

  /** Returns the record that a change replaced, if it is cached. */
  previousOf({ main, sub }: Change): Uint8Array | undefined {
    const batch = this.find(main);
    if (batch === undefined) return undefined;
    const { changes, previous } = batch;
    return previous[firstIndex(0, changes.length, (at) => changes[at]!.main >= main) + sub];
  }

  /** Like `readLog`. Returns false, without calling `take`, if the revision `from` is not cached. */
  read(from: number, to: number, take: (change: Change) => boolean): boolean {
    let batch = this.find(from);
    if (batch === undefined) return false;
    for (; batch !== undefined; batch = this.find(batch.changes.at(-1)!.main + 1)) {
      for (const change of batch.changes) {
        if (change.main >= from && (change.main > to || !take(change))) return true;
      }
    }
    return true;
  }
}

/** Returns the first index from `low` up to `high` that passes a monotonic test, or `high`. */
function firstIndex(low: number, high: number, passes: (index: number) => boolean): number {
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
