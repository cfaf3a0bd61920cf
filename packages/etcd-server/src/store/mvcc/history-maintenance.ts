import type { StoreSpace } from '../store-space.js';
import type { NextTurn } from '../work-in-turns.js';
import { ChecksumLedger } from './checksum-ledger.js';
import { removeCompacted } from './compaction.js';
import type { DroppedRecord } from './key-history.js';
import type { KeyValueStore } from './key-value-store.js';
import { hashCompaction, hashKeys } from './store-hash.js';
import type { HashedHistory, StoreHash } from './store-hash.js';

const rememberedHashes = 10;

/** The history that a store serves now. Restoring a snapshot replaces it. */
interface CurrentHistory {
  readonly space: StoreSpace;
  readonly keys: KeyValueStore;
  /** The newest revision in the engine. */
  readonly written: number;
}

/** Runs physical compactions and hash computations one at a time, because a compaction would disturb a hash. */
export class HistoryMaintenance {
  readonly #current: () => CurrentHistory;
  readonly #nextTurn: NextTurn;
  readonly #rereads: boolean;
  #queue: Promise<unknown> = Promise.resolve();
  #epoch = 0;
  #pendingCompactions = 0;
  /** The revision up to which compaction has physically completed. */
  #compacted = 0;
  /** The hashes of the latest compactions, oldest first. */
  #hashes: readonly StoreHash[] = [];
  #ledger = new ChecksumLedger();

  /** @param rereads Whether each compaction reads all records, instead of reusing their checksums. */
  constructor(current: () => CurrentHistory, nextTurn: NextTurn, rereads: boolean) {
    this.#rereads = rereads;
    this.#current = current;
    this.#nextTurn = nextTurn;
  }

  /** Starts on a state that has just been loaded, whose last compaction may have been interrupted. */
  start(): void {
    this.#compacted = this.#current().keys.compactRevision;
    this.#hashes = [];
    this.#ledger = new ChecksumLedger();
    if (this.#compacted > 0) this.compact(this.#compacted);
  }

  /** Stops the running compaction, and cancels those that are queued. */
  interrupt(): void {
    this.#epoch += 1;
  }

  /** Whether a physical compaction is running or queued. */
  get isCompacting(): boolean {
    return this.#pendingCompactions > 0;
  }

  /** The memory that the records' checksums take outside the heap, in bytes. */
  get externalBytes(): number {
    return this.#ledger.bytes;
  }

  /** Resolves when all work queued so far has ended. */
  idle(): Promise<unknown> {
    return this.#queue;
  }

  /** Schedules a physical compaction. `before` is the revision of the previous compaction. */
  compact(revision: number, before?: number): void {
    const epoch = this.#epoch;
    this.#pendingCompactions += 1;
    const compaction = this.#enqueue(async ({ space, keys }) => {
      if (epoch !== this.#epoch) return;
      const remove = (dropped?: DroppedRecord): Promise<boolean> =>
        removeCompacted(space, keys, revision, this.#nextTurn, () => epoch !== this.#epoch, dropped);
      if (before === undefined) await remove();
      else await this.#hashWhileRemoving(space, { revision, compactRevision: before }, remove);
      this.#compacted = revision;
    });
    // A failure can be ignored here: the next start completes the compaction, and the next write reports a failed
    // engine.
    void compaction.catch(() => undefined).then(() => (this.#pendingCompactions -= 1));
  }

  /** Implements `EtcdStore.hashKeys`. */
  hash(requested: bigint): Promise<StoreHash> {
    return this.#enqueue(async ({ space, keys, written }) => {
      const atCompaction = this.#hashes.find(({ revision }) => requested !== 0n && BigInt(revision) === requested);
      if (atCompaction !== undefined) return atCompaction;
      const revision = requested === 0n ? written : keys.readRevision(requested, written);
      const history = { revision, compactRevision: this.#compacted };
      return hashKeys(space, keys, history, this.#nextTurn);
    });
  }

  /** Remembers a compaction's hash, by which members can be compared even after some have applied later writes. */
  async #hashWhileRemoving(
    space: StoreSpace,
    history: HashedHistory,
    remove: (dropped: DroppedRecord) => Promise<boolean>,
  ): Promise<void> {
    let hash: StoreHash | undefined;
    try {
      hash = await hashCompaction(space, this.#ledger, history, this.#nextTurn, remove);
      if (hash !== undefined) this.#hashes = [...this.#hashes, hash].slice(-rememberedHashes);
    } finally {
      if (hash === undefined || this.#rereads) this.#ledger = new ChecksumLedger();
    }
  }

  #enqueue<Result>(task: (history: CurrentHistory) => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(() => task(this.#current()));
    this.#queue = result.catch(() => undefined);
    return result;
  }
}
