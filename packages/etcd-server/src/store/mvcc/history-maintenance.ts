import type { Logger } from '@tikv-client/runtime';
import { Pacer } from '../pacer.js';
import type { PacerClock } from '../pacer.js';
import type { StorageGuard } from '../storage-guard.js';
import type { StoreSpace } from '../store-space.js';
import { turnsOf } from '../work-in-turns.js';
import type { NextTurn } from '../work-in-turns.js';
import { ChecksumLedger } from './checksum-ledger.js';
import { RecordRemover } from './compaction.js';
import type { KeyValueStore } from './key-value-store.js';
import { hashCompaction, hashKeys, readChecksums } from './store-hash.js';
import type { StoreHash } from './store-hash.js';

const rememberedHashes = 10;
/** A compaction hurries once writes have grown the store by this factor since it was requested. */
const maxGrowth = 1.05;

/** The history that a store serves now. Restoring a snapshot replaces it. */
interface CurrentHistory {
  readonly space: StoreSpace;
  readonly keys: KeyValueStore;
  /** The newest revision in the engine. */
  readonly written: number;
}

interface MaintenanceDeps {
  readonly clock: PacerClock;
  /** Whether each compaction reads all records, instead of reusing their checksums. */
  readonly rereads: boolean;
  readonly guard: StorageGuard;
  readonly logger: Pick<Logger, 'warn'> | undefined;
}

/**
 * Runs physical compactions and hash computations one at a time, because a compaction would disturb a hash. A compaction
 * is paced only while no caller and no other job waits for it.
 */
export class HistoryMaintenance {
  readonly #current: () => CurrentHistory;
  readonly #deps: MaintenanceDeps;
  #queue: Promise<unknown> = Promise.resolve();
  #epoch = 0;
  #pendingCompactions = 0;
  /** The revision up to which compaction has physically completed. */
  #compacted = 0;
  /** The hashes of the latest compactions, oldest first. */
  #hashes: readonly StoreHash[] = [];
  readonly #ledger = new ChecksumLedger();
  readonly #remover = new RecordRemover(this.#ledger);
  /** The pacer of the newest compaction. All earlier ones already hurry. */
  #pacer: Pacer | undefined;

  constructor(current: () => CurrentHistory, deps: MaintenanceDeps) {
    this.#current = current;
    this.#deps = deps;
  }

  /** Starts on a state that has just been loaded, whose last compaction may have been interrupted. */
  start(): void {
    this.#compacted = this.#current().keys.compactRevision;
    this.#hashes = [];
    this.#ledger.clear();
    if (this.#compacted > 0) this.compact(this.#compacted);
  }

  /** Stops the running compaction, and cancels those that are queued. */
  interrupt(): void {
    this.#epoch += 1;
    this.#pacer?.hurry();
  }

  /** Whether a physical compaction is running or queued. */
  get isCompacting(): boolean {
    return this.#pendingCompactions > 0;
  }

  /** The memory that the records' checksums take outside the heap, in bytes. */
  get externalBytes(): number {
    return this.#ledger.bytes;
  }

  /** Hurries all work queued so far, and resolves when it has ended. */
  idle(): Promise<unknown> {
    this.#pacer?.hurry();
    return this.#queue;
  }

  /** Schedules a physical compaction. `before` is the revision of the previous compaction. */
  compact(revision: number, before?: number): void {
    const epoch = this.#epoch;
    this.#pendingCompactions += 1;
    const isStopped = (): boolean => epoch !== this.#epoch;
    const maxBytes = maxGrowth * this.#current().keys.records.bytes;
    const pacer = new Pacer(this.#deps.clock, () => this.#current().keys.records.bytes > maxBytes);
    void this.#enqueue(async (history) => {
      try {
        if (!isStopped()) await this.#compact(history, revision, before, () => pacer.pause(), isStopped);
      } catch (error) {
        // The index may have dropped records that the engine still has. The next start completes the compaction.
        if (!isStopped()) this.#deps.guard.fail(error);
      } finally {
        this.#pendingCompactions -= 1;
      }
    });
    this.#pacer = pacer;
  }

  /** Implements `EtcdStore.hashKeys`. */
  hash(requested: bigint): Promise<StoreHash> {
    return this.#enqueue(async ({ space, keys, written }) => {
      const atCompaction = this.#hashes.find(({ revision }) => requested !== 0n && BigInt(revision) === requested);
      if (atCompaction !== undefined) return atCompaction;
      const revision = requested === 0n ? written : keys.readRevision(requested, written);
      const history = { revision, compactRevision: this.#compacted };
      return hashKeys(space, keys, history, turnsOf(this.#deps.clock));
    });
  }

  async #compact(
    { space, keys }: CurrentHistory,
    revision: number,
    before: number | undefined,
    pause: NextTurn,
    isStopped: () => boolean,
  ): Promise<void> {
    const hasChecksums = before !== undefined && (await this.#readChecksums(space, revision, pause, isStopped));
    const isComplete = await this.#remover.remove(space, keys, revision, pause, isStopped);
    const hash =
      hasChecksums && isComplete
        ? await hashCompaction(this.#ledger, { revision, compactRevision: before }, pause)
        : undefined;
    // By this hash, members can be compared even after some have applied later writes.
    if (hash !== undefined) this.#hashes = [...this.#hashes, hash].slice(-rememberedHashes);
    if (hash === undefined || this.#deps.rereads) this.#ledger.clear();
    this.#compacted = revision;
  }

  /** Returns false after a read error that may pass. Only the hash needs to read, so the compaction can go on. */
  async #readChecksums(
    space: StoreSpace,
    revision: number,
    pause: NextTurn,
    isStopped: () => boolean,
  ): Promise<boolean> {
    const { guard, logger } = this.#deps;
    try {
      await readChecksums(space, this.#ledger, revision, pause);
      return true;
    } catch (error) {
      guard.throwIfFailed();
      if (!isStopped())
        logger?.warn('failed to read records; compacting without a hash', { revision, error: String(error) });
      return false;
    }
  }

  #enqueue<Result>(task: (history: CurrentHistory) => Promise<Result>): Promise<Result> {
    const result = this.idle().then(() => task(this.#current()));
    this.#queue = result.catch(() => undefined);
    return result;
  }
}
