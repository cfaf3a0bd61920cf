import type { KeyString } from '../key-string.js';
import type { SpaceBatch, StoreSpace } from '../store-space.js';
import type { NextTurn } from '../work-in-turns.js';
import type { ChecksumLedger } from './checksum-ledger.js';
import type { DroppedRecord } from './key-history.js';
import type { KeyValueStore } from './key-value-store.js';
import { revisionKey } from './revision.js';

/** The number of keys examined, or records removed, between two pauses. */
const keysPerStep = 128;
/** Records are removed in groups of this many revisions, which are neighbours in the engine. */
const revisionsPerGroup = 256;
/** The scan of the index stops to remove the dropped records once it has this many. */
const maxDropped = 100_000;
/** The numbers per dropped record: `main`, `sub`, 1 for a tombstone, and its size. */
const stride = 4;

/**
 * Removes the records (stored revisions of keys) that a compaction has made obsolete, in short steps.
 *
 * One instance serves all compactions of a store, and the loops over records are outside the async functions. V8 would
 * compile a closure that each compaction creates again each time, which takes longer than the compaction.
 */
export class RecordRemover {
  readonly #ledger: ChecksumLedger;
  /** The records that the index has dropped and the engine still has, by group. */
  readonly #groups = new Map<number, number[]>();
  #dropped = 0;

  /** @param ledger Each removed record is marked in it. */
  constructor(ledger: ChecksumLedger) {
    this.#ledger = ledger;
  }

  /** Runs one compaction. Returns false if `isStopped` ended it before the last key. */
  async remove(
    space: StoreSpace,
    store: KeyValueStore,
    revision: number,
    pause: NextTurn,
    isStopped: () => boolean,
  ): Promise<boolean> {
    let from: KeyString | undefined;
    do {
      from = store.index.compact(revision, from, keysPerStep, this.#drop);
      await pause();
      if (this.#dropped >= maxDropped) await this.#removeDropped(space, store, pause);
    } while (from !== undefined && !isStopped());
    await this.#removeDropped(space, store, pause);
    // The last deletions may still be queued for the disk, where they can fail.
    if (space.isPersistent) await space.write(space.batch(), { durable: true });
    return from === undefined;
  }

  readonly #drop: DroppedRecord = (main, sub, tombstone, bytes) => {
    const group = Math.floor(main / revisionsPerGroup);
    let records = this.#groups.get(group);
    if (records === undefined) this.#groups.set(group, (records = []));
    records.push(main, sub, Number(tombstone), bytes);
    this.#dropped += 1;
  };

  async #removeDropped(space: StoreSpace, store: KeyValueStore, pause: NextTurn): Promise<void> {
    try {
      // Oldest first, so that neither a crash nor a snapshot finds a put without its tombstone.
      for (const group of Float64Array.from(this.#groups.keys()).sort()) {
        const records = this.#groups.get(group)!;
        for (let at = 0; at < records.length; at += stride * keysPerStep) {
          const batch = space.batch();
          const bytes = this.#addDeletions(batch, records.slice(at, at + stride * keysPerStep));
          await space.write(batch);
          store.records.account(-bytes);
          await pause();
        }
      }
    } finally {
      this.#groups.clear();
      this.#dropped = 0;
    }
  }

  /** Returns the stored size of the records. */
  #addDeletions(batch: SpaceBatch, records: readonly number[]): number {
    let bytes = 0;
    for (let at = 0; at < records.length; at += stride) {
      const key = revisionKey(records[at]!, records[at + 1]!, records[at + 2] === 1);
      batch.delete('key', key);
      this.#ledger.drop(records[at]!, records[at + 1]!);
      bytes += key.length + records[at + 3]!;
    }
    return bytes;
  }
}
