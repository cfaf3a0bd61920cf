import { confChangeOf, localApplyThread, MemoryStorage, RaftError, RawNode } from '../../src/index.js';
import type { ConfState, Entry, HardState, Message, RaftConfig, Ready, Snapshot } from '../../src/index.js';
import { fold, stateOf } from './judge.js';
import type { SafetyChecker } from './judge.js';

/** Thrown to simulate a crash, which loses all unsynced writes. */
export class Crash extends Error {}

export interface Surroundings {
  readonly checker: SafetyChecker;
  readonly random: { below(bound: number): number };
  /** May throw a `Crash`. */
  maybeCrash(): void;
  send(messages: readonly Message[]): void;
}

/**
 * A storage that snapshots the current state on demand. A stored snapshot may predate a follower's joining, and a
 * follower ignores a snapshot whose membership does not include it.
 */
class SnapshotOnDemand extends MemoryStorage {
  readonly #make: () => Snapshot;

  constructor(make: () => Snapshot) {
    super();
    this.#make = make;
  }

  stored(): Snapshot {
    return super.snapshot();
  }

  override snapshot(): Snapshot {
    return this.#make();
  }
}

export type MemberConfig = Omit<RaftConfig, 'id' | 'storage' | 'random' | 'applied'>;

/**
 * A simulated application around a node, with storage that loses unsynced writes and a state that snapshots preserve.
 */
export class Member {
  readonly id: bigint;
  readonly #config: MemberConfig;
  readonly #storage = new SnapshotOnDemand(() => this.#snapshot());
  readonly #around: Surroundings;
  #node: RawNode;
  /** The hard state as of the last sync. */
  #synced: HardState = { term: 0n, vote: 0n, commit: 0n };
  #state = 0;
  #applied = 0n;
  #confState: ConfState;
  #term = 0n;
  /** Whether it has become leader since the last write. The next write stores the log as it was at the election. */
  #elected = false;
  /** In asynchronous mode, the queues of the storage threads and of their responses. */
  #appendWork: Message[] = [];
  #applyWork: Message[] = [];
  #inbox: Message[] = [];
  /** The highest committed index when each read was requested, by context. */
  readonly #reads = new Map<string, bigint>();
  #nextRead = 0;

  constructor(id: bigint, config: MemberConfig, first: Snapshot | undefined, around: Surroundings) {
    this.id = id;
    this.#config = config;
    this.#around = around;
    if (first !== undefined) this.#storage.applySnapshot(first);
    this.#confState = this.#storage.initialState().confState;
    this.#node = this.#start();
  }

  get node(): RawNode {
    return this.#node;
  }

  get applied(): bigint {
    return this.#applied;
  }

  #start(): RawNode {
    const snapshot = this.#storage.stored();
    this.#load(snapshot);
    return new RawNode({
      ...this.#config,
      id: this.id,
      storage: this.#storage,
      random: this.#around.random,
      applied: snapshot.metadata.index,
    });
  }

  #load(snapshot: Snapshot): void {
    this.#state = stateOf(snapshot);
    this.#applied = snapshot.metadata.index;
    this.#confState = snapshot.metadata.confState;
    if (this.#applied > 0n) this.#around.checker.holds(this.id, this.#applied, this.#state);
  }

  /** Simulates a crash and a restart. */
  restart(): void {
    this.#storage.setHardState(this.#synced);
    this.#elected = false;
    this.#appendWork = [];
    this.#applyWork = [];
    this.#inbox = [];
    this.#reads.clear();
    this.#node = this.#start();
  }

  receive(message: Message): void {
    try {
      this.#node.step(message);
    } catch (error) {
      if (!RaftError.is(error)) throw error;
    }
  }

  propose(act: (node: RawNode) => void): boolean {
    try {
      act(this.#node);
      return true;
    } catch (error) {
      if (RaftError.is(error, 'PROPOSAL_DROPPED')) return false;
      throw error;
    }
  }

  read(): void {
    const context = `${this.id}-${this.#nextRead++}`;
    this.#reads.set(context, this.#around.checker.lastCommitted);
    this.#node.readIndex(Buffer.from(context));
  }

  /** Does some of the pending work. Returns false if there is none. */
  work(): boolean {
    const node = this.#node;
    if (this.#config.asyncStorageWrites !== true) {
      if (!node.hasReady()) return false;
      const ready = node.ready();
      this.#observe(ready);
      this.#around.maybeCrash();
      this.#write(ready.hardState, ready.entries, ready.snapshot, ready.mustSync);
      this.#around.maybeCrash();
      this.#around.send(ready.messages);
      this.#around.maybeCrash();
      this.#apply(ready.committedEntries);
      node.advance(ready);
      return true;
    }
    switch (this.#around.random.below(4)) {
      case 0:
        return this.#appendNext() || this.#readyAsync();
      case 1:
        return this.#applyNext() || this.#readyAsync();
      case 2: {
        const message = this.#inbox.shift();
        if (message === undefined) return this.#readyAsync();
        this.receive(message);
        return true;
      }
      default:
        return this.#readyAsync() || this.#appendNext() || this.#applyNext() || this.#inbox.length > 0;
    }
  }

  #readyAsync(): boolean {
    if (!this.#node.hasReady()) return false;
    const ready = this.#node.ready();
    this.#observe(ready);
    for (const message of ready.messages) {
      if (message.to === localApplyThread) this.#applyWork.push(message);
      else if (message.to > localApplyThread) this.#appendWork.push(message);
      else this.#around.send([message]);
    }
    return true;
  }

  #appendNext(): boolean {
    const message = this.#appendWork.shift();
    if (message === undefined) return false;
    const { term, vote, commit, entries, snapshot, responses } = message;
    this.#around.maybeCrash();
    const changed = term > 0n || vote > 0n || commit > 0n;
    this.#write(changed ? { term, vote, commit } : undefined, entries, snapshot, responses.length > 0);
    this.#around.maybeCrash();
    for (const response of responses) {
      if (response.to === this.id) this.#inbox.push(response);
      else this.#around.send([response]);
    }
    return true;
  }

  #applyNext(): boolean {
    const message = this.#applyWork.shift();
    if (message === undefined) return false;
    this.#apply(message.entries);
    this.#inbox.push(...message.responses);
    return true;
  }

  #write(
    state: HardState | undefined,
    entries: readonly Entry[],
    snapshot: Snapshot | undefined,
    mustSync: boolean,
  ): void {
    const { checker } = this.#around;
    if (state !== undefined) this.#storage.setHardState(state);
    if (snapshot !== undefined) {
      this.#storage.applySnapshot(snapshot);
      this.#load(snapshot);
    }
    const [first] = entries;
    if (first !== undefined) {
      this.#storage.append(entries);
      checker.appends(this.id, entries, this.#termAt(first.index - 1n) ?? 0n);
    }
    if (mustSync || snapshot !== undefined) this.#sync();
    if (this.#elected) checker.leads(this.id, this.#term, (index) => this.#termAt(index));
    this.#elected = false;
  }

  #sync(): void {
    this.#synced = this.#storage.initialState().hardState;
  }

  /** Returns 0 beyond the end of the log, and `undefined` for a compacted entry. */
  #termAt(index: bigint): bigint | undefined {
    if (index > this.#storage.lastIndex()) return 0n;
    return index < this.#storage.firstIndex() - 1n ? undefined : this.#storage.term(index);
  }

  #apply(entries: readonly Entry[]): void {
    const { checker } = this.#around;
    checker.commits(this.id, entries, this.#term);
    for (const entry of entries) {
      // In asynchronous mode, a snapshot can overtake entries that were handed out for applying.
      if (entry.index <= this.#applied) continue;
      if (entry.index !== this.#applied + 1n)
        throw new Error(`${this.id} skips from ${this.#applied} to ${entry.index}`);
      const change = confChangeOf(entry);
      if (change !== undefined) this.#confState = this.#node.applyConfChange(change);
      this.#state = fold(this.#state, entry);
      this.#applied = entry.index;
      checker.holds(this.id, entry.index, this.#state);
    }
  }

  #observe({ hardState, softState, readStates }: Ready): void {
    this.#term = hardState?.term ?? this.#term;
    if (softState !== undefined) this.#elected = softState.raftState === 'StateLeader';
    for (const { index, requestContext } of readStates) {
      const before = this.#reads.get(Buffer.from(requestContext).toString());
      if (before !== undefined) this.#around.checker.reads(this.id, index, before);
    }
  }

  #snapshot(): Snapshot {
    const data = Buffer.alloc(4);
    data.writeUInt32LE(this.#state);
    const term = this.#applied === 0n ? 0n : this.#storage.term(this.#applied);
    return { data, metadata: { confState: this.#confState, index: this.#applied, term } };
  }

  /** Takes a snapshot, and compacts the log except for the last `keep` entries. */
  compact(keep: bigint): void {
    if (this.#applied <= this.#storage.stored().metadata.index) return;
    this.#storage.createSnapshot(this.#applied, this.#confState, this.#snapshot().data);
    // The stored commit index must not be behind the snapshot.
    const { hardState } = this.#storage.initialState();
    if (hardState.commit < this.#applied) this.#storage.setHardState({ ...hardState, commit: this.#applied });
    this.#sync();
    // Raft's applied index may lag behind the application's.
    const upTo = this.#node.status().applied - keep;
    if (upTo >= this.#storage.firstIndex()) this.#storage.compact(upTo);
  }
}
