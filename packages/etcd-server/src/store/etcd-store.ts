import { createMemoryEngine, WriteBehindEngine } from '@tikv-client/engine';
import type { Awaitable, OrderedEngine } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { CommittedEntry, StateMachine, StateMachineSnapshot } from '@tikv-client/replication';
import type { Clock, Logger } from '@tikv-client/runtime';
import { applyCommand } from './apply/apply-command.js';
import { runTxn } from './apply/txn.js';
import { writeSize } from './apply/write-size.js';
import type { WriteSize } from './apply/write-size.js';
import { databaseBytes } from './database-bytes.js';
import { decodeCommand } from './command.js';
import { continueWith } from './continue-with.js';
import { run, settled } from './coroutine.js';
import type { Coroutine } from './coroutine.js';
import type { KeyString } from './key-string.js';
import type { Change } from './mvcc/key-value-store.js';
import { readPreviousRecords } from './mvcc/previous-records.js';
import { HistoryMaintenance } from './mvcc/history-maintenance.js';
import type { ReadMeter } from './mvcc/read-meter.js';
import { decodeRange, readStoredRange } from './mvcc/stored-range.js';
import type { StoredRange } from './mvcc/stored-range.js';
import type { StoredTxn } from './apply/stored-response.js';
import type { StoreHash } from './mvcc/store-hash.js';
import { Refusal } from './etcd-errors.js';
import { RecordMissing } from './mvcc/record-store.js';
import { StorageGuard } from './storage-guard.js';
import { checkHeap } from './store-heap.js';
import { StoreObservers } from './store-observers.js';
import { fillFromSnapshot, pairsOf, writeSnapshot } from './store-snapshot.js';
import type { ServedStore, StoreMemory, StoreObserver, StoreSnapshot } from './served-store.js';
import { engineFamilies, StoreSpace } from './store-space.js';
import type { SpaceSnapshot } from './store-space.js';
import { loadState, saveStatus } from './store-storage.js';
import { createState } from './store-state.js';
import type { StoreState } from './store-state.js';
import { storedHistory } from './watch/change-history.js';
import type { ChangeHistory } from './watch/change-history.js';
import { recordsIn, TurnBudget, turnsOf } from './work-in-turns.js';
import type { NextTurn } from './work-in-turns.js';

/** The result of applying a command: etcd's response message, with only the revision in its header, or an error. */
export type StoreResult = object;

/** Dependencies of `EtcdStore.open`. */
export interface StoreDeps {
  /** The clock used to yield to the event loop and to schedule background writes. Compactions are paced only if it has `monotonic`. */
  readonly clock: Pick<Clock, 'nextTurn' | 'setTimer'> & Partial<Pick<Clock, 'monotonic'>>;
  /**
   * The storage engine, which must have the column families `engineFamilies`. The store closes it.
   * @default a memory engine
   */
  readonly engine?: OrderedEngine | undefined;
  /**
   * Whether each compaction reads all records from the engine for its hash, so that the hash reveals a record that has
   * changed on disk. Otherwise it reads each record once and remembers its checksum. The hashes are the same.
   * @default false
   */
  readonly rereadOnCompaction?: boolean | undefined;
  /** The heap in bytes that data may take while it is loaded. Above it, `open` and `restore` reject. @default Infinity */
  readonly maxHeapBytes?: number | undefined;
  /** Receives warnings about background work. @default no warnings */
  readonly logger?: Pick<Logger, 'warn'> | undefined;
}

const leaseBytes = 24;
/**
 * The number of entries and changed keys that are applied, written and reported to observers per event-loop iteration.
 */
const recordsPerSlice = 4_000;

/**
 * etcd's MVCC store, leases, users and alarms as a replicated state machine. It applies commands in log order, and can
 * be read at any time.
 */
export class EtcdStore implements StateMachine<StoreResult>, ServedStore {
  /** Makes the applied state durable. Defined only if the engine is persistent. */
  readonly persist: StateMachine<StoreResult>['persist'];
  /** Resolves with the cause if the engine's data is damaged, or if a write or a compaction fails. */
  readonly storageFailed: Promise<Error>;
  readonly #guard: StorageGuard;
  readonly #engine: OrderedEngine;
  readonly #clock: Pick<Clock, 'nextTurn'>;
  readonly #observers = new StoreObservers((revision, before) => this.#maintenance.compact(revision, before));
  readonly #maintenance: HistoryMaintenance;
  readonly #maxHeapBytes: number;
  #space: StoreSpace;
  #state: StoreState;
  #appliedIndex: bigint;
  /** The newest revision in the engine. The state is ahead of it while a batch is being written. */
  #written: number;
  /** The allocated size. Compaction frees space within it, and defragmentation shrinks it. */
  #allocatedBytes = 0;
  #isFull: () => boolean = () => false;

  private constructor(
    engine: OrderedEngine,
    guard: StorageGuard,
    { space, state, appliedIndex }: LoadedState,
    { clock, logger, maxHeapBytes = Infinity, rereadOnCompaction = false }: StoreDeps,
  ) {
    this.storageFailed = guard.failed;
    this.#guard = guard;
    this.#maxHeapBytes = maxHeapBytes;
    this.#engine = engine;
    this.#clock = clock;
    this.#space = space;
    this.#state = state;
    this.#written = state.keys.revision;
    this.#appliedIndex = appliedIndex;
    this.persist = engine.isPersistent ? (index) => this.#persist(index) : undefined;
    const current = () => ({ space: this.#space, keys: this.#state.keys, written: this.#written });
    this.#maintenance = new HistoryMaintenance(current, {
      clock,
      rereads: rereadOnCompaction,
      guard,
      logger,
    });
    this.#maintenance.start();
  }

  /** Opens a store and loads any state that its engine holds. */
  static async open(deps: StoreDeps): Promise<EtcdStore> {
    const { clock, engine: given, maxHeapBytes = Infinity } = deps;
    const guard = new StorageGuard();
    const engine =
      given?.isPersistent === true
        ? new WriteBehindEngine(guard.wrap(given), { clock })
        : (given ?? createMemoryEngine({ families: engineFamilies, packValues: true }));
    const space = await StoreSpace.open(engine);
    await space.other.clear();
    const state = createState(space);
    const appliedIndex = await loadState(space, state, turnsOf(clock), maxHeapBytes);
    return new EtcdStore(engine, guard, { space, state, appliedIndex }, deps);
  }

  /** The index of the last applied entry. */
  get appliedIndex(): bigint {
    return this.#appliedIndex;
  }

  /** The oldest write or point read that a disk engine has in progress. */
  get oldestPendingIo(): object | undefined {
    return this.#guard.io.oldest;
  }

  /** The replicated state. Do not modify it. */
  get state(): Pick<StoreState, 'keys' | 'leases' | 'auth' | 'alarms' | 'downgrade' | 'permission'> {
    return this.#state;
  }

  /**
   * Returns a snapshot of the engine's records: the encoded key-values of all stored revisions. The caller must close
   * it.
   */
  records(): SpaceSnapshot {
    return this.#space.snapshot();
  }

  /** Returns a snapshot of the changes since the last compaction. The caller must close it. */
  history(): ChangeHistory {
    return storedHistory(this.records(), this.#nextTurn);
  }

  /** Returns the record that each key had before its change, unless the key is new or that revision is compacted. */
  previousRecords(changes: readonly Change[]): Awaitable<readonly (Uint8Array | undefined)[]> {
    return this.#read(({ keys }) => readPreviousRecords(keys, changes));
  }

  /** Returns the IDs of all leases. */
  leaseIds(): readonly bigint[] {
    return Array.from(this.#state.leases.all(), ({ id }) => id);
  }

  /** Returns the keys that are attached to a lease, as latin1 strings. */
  leaseKeys(id: bigint): readonly KeyString[] {
    return this.#state.leases.keysOf(id);
  }

  /** Returns the number of live keys. */
  countKeys(): number {
    const { index, revision } = this.#state.keys;
    return index.count({ single: false, start: '', end: undefined }, revision);
  }

  /** The size in use, in bytes. As in etcd's database file, it counts whole pages and is not 0 for an empty store. */
  get bytesInUse(): number {
    const { keys, leases } = this.#state;
    return databaseBytes(keys.records.bytes + leases.size * leaseBytes);
  }

  /** The allocated size in bytes, to which the quota applies. */
  get bytes(): number {
    const bytes = Math.max(this.#allocatedBytes, this.bytesInUse);
    // A replay applies writes faster than its compactions remove them, and reaches a size that the store never had.
    if (!this.#maintenance.isCompacting) this.#allocatedBytes = bytes;
    return bytes;
  }

  /** An estimate of the memory that the index, leases, checksums and engine hold, counted from their contents. */
  get memory(): StoreMemory {
    const { keys, leases } = this.#state;
    const { heapBytes, externalBytes } = this.#space.memoryUse;
    const { liveKeys } = keys.index;
    return {
      heapBytes: heapBytes + keys.index.heapBytes + leases.heapBytes,
      externalBytes: externalBytes + this.#maintenance.externalBytes,
      liveKeys,
    };
  }

  /**
   * Makes applying wait for pending compactions whenever `isFull` returns true. A member that replays its log or
   * catches up would otherwise outrun them, and hold more history than any member did when the entries were written.
   */
  throttleWhen(isFull: () => boolean): void {
    this.#isFull = isFull;
  }

  /** Adds an observer. Returns a function that removes it. */
  observe(observer: StoreObserver): () => void {
    return this.#observers.add(observer);
  }

  /**
   * Applies committed entries in order and writes their changes as one batch. Returns one result per entry. Very many
   * entries are applied as several batches, yielding to the event loop between them.
   */
  apply(entries: readonly CommittedEntry[]): readonly StoreResult[] | Promise<readonly StoreResult[]> {
    return run(this.#applyAll(entries));
  }

  *#applyAll(entries: readonly CommittedEntry[]): Coroutine<readonly StoreResult[]> {
    const results: StoreResult[] = [];
    let entryRecords = 0;
    for (const entry of entries) {
      if (entryRecords === 0 && this.#maintenance.isCompacting && this.#isFull()) yield this.#maintenance.idle();
      const result = this.#applyOne(entry);
      results.push(result instanceof Promise ? ((yield result) as StoreResult) : result);
      entryRecords += recordsIn(entry.data.length);
      const isLast = results.length === entries.length;
      if (!isLast && entryRecords + this.#observers.pendingChanges < recordsPerSlice) continue;
      saveStatus(this.#state, entry.index);
      yield* settled(this.#space.writeInTurns(this.#state.writes.take(), this.#nextTurn));
      this.#state.keys.records.written();
      this.#written = this.#state.keys.revision;
      this.#appliedIndex = entry.index;
      entryRecords = 0;
      this.#observers.publish();
      if (!isLast) yield this.#nextTurn();
    }
    return results;
  }

  /** Returns a snapshot of the current state, for Raft to store or send. */
  snapshot(): StateMachineSnapshot {
    const snapshot = this.#snapshotNow();
    async function* chunks(): AsyncGenerator<Uint8Array> {
      try {
        yield* snapshot.chunks();
      } finally {
        snapshot.close();
      }
    }
    return { index: this.#appliedIndex, chunks: chunks() };
  }

  /**
   * Returns a snapshot, after any write in progress has completed. The caller must close it, because it keeps a disk
   * engine from freeing deleted data.
   */
  async takeSnapshot(): Promise<StoreSnapshot> {
    while (this.#space.writing !== undefined) await this.#space.writing;
    return this.#snapshotNow();
  }

  #snapshotNow(): StoreSnapshot {
    const snapshot = this.#space.snapshot();
    return {
      pairs: () => pairsOf(snapshot, this.#nextTurn),
      chunks: () => writeSnapshot(snapshot, this.#nextTurn),
      close: () => snapshot.close(),
    };
  }

  /**
   * Replaces the whole state with a snapshot taken at `index`. If the snapshot cannot be read, the state is unchanged.
   */
  async restore(index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#maintenance.interrupt();
    await this.#maintenance.idle();
    const before = this.#space;
    const space = before.other;
    const state = createState(space);
    const freeBytes = this.#maxHeapBytes - this.memory.heapBytes;
    await fillFromSnapshot(space, chunks, () => checkHeap(space, state, freeBytes));
    await loadState(space, state, this.#nextTurn, freeBytes);
    saveStatus(state, index);
    await space.write(state.writes.take());
    await space.activate();
    this.#space = space;
    this.#state = state;
    this.#written = state.keys.revision;
    this.#appliedIndex = index;
    this.#allocatedBytes = 0;
    this.#maintenance.start();
    this.#observers.restored();
    await before.clear();
  }

  /** Reads a range from this member's current state. An invalid revision throws, or rejects with, etcd's error. */
  range(request: etcdserverpb.RangeRequest): Awaitable<etcdserverpb.RangeResponse> {
    return continueWith(this.rangeRecords(request, this.#nextTurn), decodeRange);
  }

  /** Like `range`, but counts only up to the limit. Use it to read a long range page by page. */
  rangePart(request: etcdserverpb.RangeRequest, meter?: ReadMeter): Awaitable<etcdserverpb.RangeResponse> {
    const options = { countsAll: false, meter };
    const found = this.#read(({ keys }) => readStoredRange(keys, request, this.#nextTurn, options), meter);
    return continueWith(found, decodeRange);
  }

  /** Like `range`, but returns the records still encoded. A large read awaits `nextTurn` between chunks. */
  rangeRecords(request: etcdserverpb.RangeRequest, nextTurn: NextTurn, meter?: ReadMeter): Awaitable<StoredRange> {
    return this.#read(({ keys }) => readStoredRange(keys, request, nextTurn, { meter }), meter);
  }

  /** Runs a read-only transaction. It yields as `rangeRecords` does, and fails as `range` does. */
  readTxn(request: etcdserverpb.TxnRequest, nextTurn: NextTurn, meter?: ReadMeter): Awaitable<StoredTxn> {
    const work = { budget: new TurnBudget(nextTurn), isAwaited: true, meter };
    return this.#read(({ keys }) => runTxn({ store: keys, write: keys.begin(), ...work }, request), meter);
  }

  /** Estimates the memory that applying a transaction would take now, for the keys that it reads or deletes. */
  writeSize(request: etcdserverpb.TxnRequest, nextTurn: NextTurn): Awaitable<WriteSize> {
    return writeSize(this.#state.keys, request, new TurnBudget(nextTurn));
  }

  /** Runs all compactions so far at full speed, and resolves when they have completed. Rejects if the store has failed. */
  async compacted(): Promise<void> {
    await this.#maintenance.idle();
    this.#guard.throwIfFailed();
  }

  /** Releases the space that compaction has freed, so that the file system can reuse it. */
  async defragment(): Promise<void> {
    await this.#engine.reclaim();
    this.#allocatedBytes = 0;
  }

  /** Closes the store and its engine. No entry may be applied afterwards. Idempotent. */
  async close(): Promise<void> {
    this.#maintenance.interrupt();
    try {
      await this.#engine.close();
    } catch {
      // Ignoring the error loses nothing. Unwritten changes are still in the Raft log.
    }
  }

  /**
   * Returns the hash of the keys at a revision, where 0 means the current one. Rejects with etcd's error for a future
   * or compacted revision.
   */
  hashKeys(requested: bigint): Promise<StoreHash> {
    return this.#maintenance.hash(requested);
  }

  #applyOne({ index, term, data, isAwaited }: CommittedEntry): Awaitable<StoreResult> {
    try {
      const position = { index, term, isAwaited };
      const context = { state: this.#state, events: this.#observers.events, position, budget: this.#applyBudget };
      const result = applyCommand(decodeCommand(data), context);
      return result instanceof Promise ? result.catch(refusalOf) : result;
    } catch (error) {
      return refusalOf(error);
    }
  }

  /** Runs a read, and retries it if a compaction or snapshot removed a record while the engine was fetching it. */
  #read<Found>(read: (state: StoreState) => Awaitable<Found>, meter?: ReadMeter): Awaitable<Found> {
    const state = this.#state;
    const { compactRevision } = state.keys;
    const found = read(state);
    if (!(found instanceof Promise)) return found;
    return found.catch((error: unknown) => {
      const hasChanged = this.#state !== state || state.keys.compactRevision !== compactRevision;
      if (!(error instanceof RecordMissing && hasChanged)) throw error;
      meter?.reset();
      return this.#read(read, meter);
    });
  }

  async #persist(index: bigint): Promise<void> {
    // Never lower the applied index. After a restart, the log is replayed from a point before the engine's state, so
    // `index` can be lower, and the entries in between must not be applied twice.
    if (index > this.#appliedIndex) this.#appliedIndex = index;
    saveStatus(this.#state, this.#appliedIndex);
    await this.#space.write(this.#state.writes.take(), { durable: true });
  }

  readonly #nextTurn: NextTurn = () => turnsOf(this.#clock)();
  /** The work budget that all applied entries share. */
  readonly #applyBudget = new TurnBudget(this.#nextTurn);
}

interface LoadedState {
  readonly space: StoreSpace;
  readonly state: StoreState;
  readonly appliedIndex: bigint;
}

function refusalOf(error: unknown): Refusal {
  if (error instanceof Refusal) return error;
  throw error;
}
