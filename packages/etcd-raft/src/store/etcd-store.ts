import { createMemoryEngine, WriteBehindEngine } from '@tikv-client/engine';
import type { Awaitable, OrderedEngine } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { CommittedEntry, StateMachine, StateMachineSnapshot } from '@tikv-client/raft-node';
import type { Clock } from '@tikv-client/runtime';
import { applyCommand } from './apply/apply-command.js';
import type { ApplyEvents } from './apply/apply-command.js';
import { runTxn } from './apply/txn.js';
import { decodeCommand } from './command.js';
import { continueWith } from './continue-with.js';
import { removeCompacted } from './mvcc/compaction.js';
import { hashKeys } from './mvcc/store-hash.js';
import { decodeRange, readStoredRange } from './mvcc/stored-range.js';
import type { StoredRange } from './mvcc/stored-range.js';
import type { StoredTxn } from './apply/stored-answer.js';
import type { StoreHash } from './mvcc/store-hash.js';
import { Refusal } from './refusal.js';
import { RecordMissing } from './mvcc/record-store.js';
import { pairsOf, readSnapshot, writeSnapshot } from './store-snapshot.js';
import type { StoredPair } from './store-snapshot.js';
import { engineFamilies, StoreSpace } from './store-space.js';
import type { SpaceSnapshot } from './store-space.js';
import { loadState, saveStatus } from './store-storage.js';
import { createState } from './store-state.js';
import type { StoreState } from './store-state.js';
import { TurnBudget, turnsOf } from './work-in-turns.js';
import type { NextTurn } from './work-in-turns.js';

/** What became of a command: etcd's response message without the answering member's part of the header, or a refusal. */
export type StoreResult = object;

/** Told what each member has to do for itself. `restored`: a snapshot has replaced everything. */
export interface StoreObserver extends ApplyEvents {
  restored(): void;
  /** Entries were applied, whether or not they have changed anything. */
  applied?(): void;
}

export interface StoreDeps {
  readonly clock: Pick<Clock, 'nextTurn' | 'setTimer'>;
  /** Has the families of `engineFamilies`. The store closes it. @default a memory engine */
  readonly engine?: OrderedEngine | undefined;
}

/** A store as it was at one moment. */
export interface StoreSnapshot {
  /** In the order of their families and keys. */
  pairs(): AsyncIterable<readonly StoredPair[]>;
  chunks(): AsyncIterable<Uint8Array>;
  /** Idempotent. */
  close(): void;
}

const pageBytes = 4096;
const emptyBytes = 5 * pageBytes;
const leaseBytes = 24;
const rememberedHashes = 10;

/** An etcd store as a replicated state machine: commands in the order of the log, reads at any time. */
export class EtcdStore implements StateMachine<StoreResult> {
  /** There when the engine keeps what it is given. */
  readonly persist: StateMachine<StoreResult>['persist'];
  readonly #engine: OrderedEngine;
  readonly #clock: Pick<Clock, 'nextTurn'>;
  readonly #observers = new Set<StoreObserver>();
  readonly #events: ApplyEvents = this.#fanOut();
  #space: StoreSpace;
  #state: StoreState;
  #appliedIndex: bigint;
  /** The newest revision in the engine: the state may be ahead by what is being written. */
  #written: number;
  /** Up to here nothing is left that a compaction takes away. */
  #compacted: number;
  /** Compactions and hashes, one after the other. */
  #upkeep: Promise<unknown> = Promise.resolve();
  #epoch = 0;
  /** Taken at the newest compactions, oldest first. */
  #hashes: readonly StoreHash[] = [];
  /** Bytes the store has taken from the disk; compaction frees them for new records, defragmentation gives them back. */
  #allocatedBytes = 0;

  private constructor(
    engine: OrderedEngine,
    clock: Pick<Clock, 'nextTurn'>,
    { space, state, appliedIndex }: LoadedState,
  ) {
    this.#engine = engine;
    this.#clock = clock;
    this.#space = space;
    this.#state = state;
    this.#written = state.keys.revision;
    this.#compacted = state.keys.compactRevision;
    this.#appliedIndex = appliedIndex;
    this.persist = engine.isPersistent ? (index) => this.#persist(index) : undefined;
    if (state.keys.compactRevision > 0) this.#compact(state.keys.compactRevision);
  }

  static async open({ clock, engine: given }: StoreDeps): Promise<EtcdStore> {
    const engine =
      given?.isPersistent === true
        ? new WriteBehindEngine(given, { clock })
        : (given ?? createMemoryEngine({ families: engineFamilies, packValues: true }));
    const space = await StoreSpace.open(engine);
    await space.other.clear();
    const state = createState(space);
    const appliedIndex = await loadState(space, state, turnsOf(clock));
    return new EtcdStore(engine, clock, { space, state, appliedIndex });
  }

  get appliedIndex(): bigint {
    return this.#appliedIndex;
  }

  /** What replicas agree on, to be read. */
  get state(): Pick<StoreState, 'keys' | 'leases' | 'auth' | 'alarms' | 'downgrade' | 'permission'> {
    return this.#state;
  }

  /** The records of all revisions, as the engine has them now. To be closed. */
  records(): SpaceSnapshot {
    return this.#space.snapshot();
  }

  /** As etcd's database file would have them: whole pages, some of them before there is anything. */
  get bytesInUse(): number {
    const { keys, leases } = this.#state;
    return emptyBytes + Math.ceil((keys.records.bytes + leases.size * leaseBytes) / pageBytes) * pageBytes;
  }

  /** Bytes that the quota counts. */
  get bytes(): number {
    this.#allocatedBytes = Math.max(this.#allocatedBytes, this.bytesInUse);
    return this.#allocatedBytes;
  }

  /** Returns what takes the observer away again. */
  observe(observer: StoreObserver): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  apply(entries: readonly CommittedEntry[]): readonly StoreResult[] | Promise<readonly StoreResult[]> {
    const results: StoreResult[] = [];
    const from = (start: number): Awaitable<readonly StoreResult[]> => {
      for (let place = start; place < entries.length; place += 1) {
        const result = this.#applyOne(entries[place]!);
        if (result instanceof Promise) {
          return result.then((late) => {
            results.push(late);
            return from(place + 1);
          });
        }
        results.push(result);
      }
      const last = entries.at(-1);
      if (last === undefined) return results;
      saveStatus(this.#state, last.index);
      return continueWith(this.#space.writeInTurns(this.#state.writes.take(), this.#nextTurn), () => {
        this.#state.keys.records.written();
        this.#written = this.#state.keys.revision;
        this.#appliedIndex = last.index;
        this.#publish();
        return results;
      });
    };
    return from(0);
  }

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

  /** The state after what is being written now. To be closed, since an engine on disk keeps for it what is deleted later. */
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

  async restore(index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#epoch += 1;
    await this.#upkeep;
    const before = this.#space;
    const space = before.other;
    await space.clear();
    try {
      for await (const pairs of readSnapshot(chunks)) {
        const batch = space.batch();
        for (const { family, key, value } of pairs) batch.put(family, key, value);
        await space.write(batch);
      }
    } catch (error) {
      await space.clear();
      throw error;
    }
    const state = createState(space);
    await loadState(space, state, this.#nextTurn);
    saveStatus(state, index);
    await space.write(state.writes.take());
    await space.choose();
    this.#space = space;
    this.#state = state;
    this.#written = state.keys.revision;
    this.#compacted = state.keys.compactRevision;
    this.#appliedIndex = index;
    this.#allocatedBytes = 0;
    this.#hashes = [];
    this.#afterWrite.length = 0;
    if (state.keys.compactRevision > 0) this.#compact(state.keys.compactRevision);
    for (const observer of this.#observers) observer.restored();
    await before.clear();
  }

  /** Reads keys as they are now on this member. @throws Refusal, also as a rejection */
  range(request: etcdserverpb.RangeRequest): Awaitable<etcdserverpb.RangeResponse> {
    return continueWith(this.rangeRecords(request, this.#nextTurn), decodeRange);
  }

  /** As `range`, and counts no further than its answer goes: for who reads a long range part by part. */
  rangePart(request: etcdserverpb.RangeRequest): Awaitable<etcdserverpb.RangeResponse> {
    const found = this.#read(({ keys }) => readStoredRange(keys, request, this.#nextTurn, false));
    return continueWith(found, decodeRange);
  }

  /** As `range`, with the records as they are stored. A great many take several turns of the event loop: `nextTurn` waits for each. */
  rangeRecords(request: etcdserverpb.RangeRequest, nextTurn: NextTurn): Awaitable<StoredRange> {
    return this.#read(({ keys }) => readStoredRange(keys, request, nextTurn));
  }

  /** Runs a transaction that only reads, in turns as `rangeRecords`. @throws Refusal, also as a rejection */
  readTxn(request: etcdserverpb.TxnRequest, nextTurn: NextTurn): Awaitable<StoredTxn> {
    return this.#read(({ keys }) =>
      runTxn({ store: keys, write: keys.begin(), budget: new TurnBudget(nextTurn), isAwaited: true }, request),
    );
  }

  /** Resolves when everything compacted so far is gone. */
  async compacted(): Promise<void> {
    await this.#upkeep;
  }

  /** Gives back what compaction has freed. */
  async defragment(): Promise<void> {
    await this.#engine.reclaim();
    this.#allocatedBytes = 0;
  }

  /** Idempotent. Nothing may be applied any more. */
  async close(): Promise<void> {
    this.#epoch += 1;
    try {
      await this.#engine.close();
    } catch {
      // What it could not take any more is in the log, and was told to whoever applied something since.
    }
  }

  /**
   * The hash of the keys at a revision, 0 for the newest.
   * @throws Refusal `future-revision` and `compacted`
   */
  hashKeys(asked: bigint): Promise<StoreHash> {
    return this.#afterUpkeep(async () => {
      const { keys } = this.#state;
      const atCompaction = this.#hashes.find(({ revision }) => asked !== 0n && BigInt(revision) === asked);
      if (atCompaction !== undefined) return atCompaction;
      const revision = asked === 0n ? this.#written : keys.readRevision(asked, this.#written);
      const history = { revision, compactRevision: this.#compacted, isCompaction: false };
      return hashKeys(this.#space, keys, history, this.#nextTurn);
    });
  }

  #applyOne({ index, term, data, isAwaited }: CommittedEntry): Awaitable<StoreResult> {
    try {
      const result = applyCommand(
        this.#state,
        this.#events,
        decodeCommand(data),
        { index, term, isAwaited },
        this.#applyBudget,
      );
      return result instanceof Promise ? result.catch(refusalOf) : result;
    } catch (error) {
      return refusalOf(error);
    }
  }

  /** Reads again when a compaction or a snapshot has taken away what was looked up, while a slow engine was being asked for it. */
  #read<Found>(read: (state: StoreState) => Awaitable<Found>): Awaitable<Found> {
    const state = this.#state;
    const { compactRevision } = state.keys;
    const found = read(state);
    if (!(found instanceof Promise)) return found;
    return found.catch((error: unknown) => {
      const hasChanged = this.#state !== state || state.keys.compactRevision !== compactRevision;
      if (error instanceof RecordMissing && hasChanged) return this.#read(read);
      throw error;
    });
  }

  async #persist(index: bigint): Promise<void> {
    // After a restart the log is read again from before what is in the engine: that must not be applied twice.
    if (index > this.#appliedIndex) this.#appliedIndex = index;
    saveStatus(this.#state, this.#appliedIndex);
    await this.#space.write(this.#state.writes.take(), { durable: true });
  }

  /** `before` is the compaction before this one. */
  #compact(revision: number, before?: number): void {
    const epoch = this.#epoch;
    const compaction = this.#afterUpkeep(async () => {
      const { keys } = this.#state;
      if (epoch !== this.#epoch) return;
      if (before !== undefined) {
        // Members that compact the same can be compared at this revision, also when some of them have gone on.
        const history = { revision, compactRevision: before, isCompaction: true };
        const hash = await hashKeys(this.#space, keys, history, this.#nextTurn);
        this.#hashes = [...this.#hashes, hash].slice(-rememberedHashes);
      }
      await removeCompacted(this.#space, keys, revision, this.#nextTurn, () => epoch !== this.#epoch);
      this.#compacted = revision;
    });
    // The next start does what is left, and an engine that fails is noticed by the next write.
    compaction.catch(() => undefined);
  }

  #afterUpkeep<Result>(run: () => Promise<Result>): Promise<Result> {
    const result = this.#upkeep.then(run);
    this.#upkeep = result.catch(() => undefined);
    return result;
  }

  readonly #nextTurn: NextTurn = () => turnsOf(this.#clock)();
  /** Of all entries together. */
  readonly #applyBudget = new TurnBudget(this.#nextTurn);

  /** What to do once the changes are in the engine: nobody is told of what could still be lost. */
  readonly #afterWrite: (() => void)[] = [];

  #publish(): void {
    for (const act of this.#afterWrite) act();
    this.#afterWrite.length = 0;
    for (const observer of this.#observers) observer.applied?.();
  }

  #fanOut(): ApplyEvents {
    const later = (tell: (observer: StoreObserver) => void): void => {
      this.#afterWrite.push(() => {
        for (const observer of this.#observers) tell(observer);
      });
    };
    return {
      changed: (revision, changes) => {
        this.#afterWrite.push(() => {
          for (const observer of this.#observers) observer.changed(revision, changes);
        });
      },
      leaseGranted: (lease) => later((observer) => observer.leaseGranted(lease)),
      leaseRevoked: (id) => later((observer) => observer.leaseRevoked(id)),
      assigned: (token, user) => later((observer) => observer.assigned(token, user)),
      revoked: (user) => later((observer) => observer.revoked(user)),
      compacted: (revision, before) => {
        later((observer) => observer.compacted(revision, before));
        this.#afterWrite.push(() => this.#compact(revision, before));
      },
    };
  }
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
