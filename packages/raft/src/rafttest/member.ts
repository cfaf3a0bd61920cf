import { noBytes } from '@tikv-client/wire';
import type { RaftConfig } from '../config.js';
import { MemoryStorage } from '../memory-storage.js';
import { confChangeOf } from '../raftpb/conf-change.js';
import { isEmptyHardState } from '../raftpb/messages.js';
import type { ConfState, Entry, HardState, Message, Snapshot } from '../raftpb/messages.js';
import { RawNode } from '../raw-node.js';
import { CommandError } from './output.js';

/** A storage whose snapshot is always the application's latest state. */
class HistoryStorage extends MemoryStorage {
  readonly history: Snapshot[] = [];

  override snapshot(): Snapshot {
    return this.history.at(-1)!;
  }
}

/** The configuration of a scripted member. */
export type MemberOptions = Omit<RaftConfig, 'id' | 'storage' | 'random' | 'electionTimeout'> & {
  readonly electionTick: number;
  readonly heartbeatTick: number;
};

/** A node with its storage, and an application that records every applied entry. */
export class Member {
  readonly id: bigint;
  readonly storage = new HistoryStorage();
  readonly options: MemberOptions;
  readonly #draw: (bound: number) => number;
  node: RawNode;
  appendWork: Message[] = [];
  applyWork: Message[] = [];
  /** The election timeout in ticks, until Raft randomizes the next one. */
  electionTimeout = 0;

  constructor(id: bigint, options: MemberOptions, snapshot: Snapshot, draw: (bound: number) => number) {
    this.id = id;
    this.options = options;
    this.#draw = draw;
    if (snapshot.metadata.index > 0n) this.storage.applySnapshot(snapshot);
    this.storage.history.push(snapshot);
    this.node = this.#start(options.applied);
  }

  #start(applied: bigint | undefined): RawNode {
    const { id, storage, options } = this;
    const below = (bound: number): number => {
      const drawn = this.#draw(bound);
      this.electionTimeout = bound + drawn;
      return drawn;
    };
    const electionTimeout = (): number => this.electionTimeout;
    return new RawNode({ ...options, id, storage, random: { below }, electionTimeout, applied });
  }

  get async(): boolean {
    return this.options.asyncStorageWrites ?? false;
  }

  /** Restarts the node from its storage. */
  restart(): void {
    this.appendWork = [];
    this.applyWork = [];
    const applied = this.storage.snapshot().metadata.index;
    const before = this.storage.firstIndex() - 1n;
    this.node = this.#start(applied > before ? applied : before);
  }

  append(state: HardState | undefined, entries: readonly Entry[], snapshot: Snapshot | undefined): void {
    if (state !== undefined && !isEmptyHardState(state)) this.storage.setHardState(state);
    if (snapshot === undefined) this.storage.append(entries);
    else if (entries.length > 0) throw new CommandError("can't apply snapshot and entries at the same time");
    else this.storage.applySnapshot(snapshot);
  }

  apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const change = confChangeOf(entry);
      const confState = change === undefined ? undefined : this.node.applyConfChange(change);
      this.#record(entry, change === undefined ? entry.data : (change.context ?? noBytes), confState);
    }
  }

  #record({ index, term }: Entry, update: Uint8Array, changed: ConfState | undefined): void {
    const last = this.storage.snapshot();
    this.storage.history.push({
      data: Buffer.concat([last.data, update]),
      metadata: { confState: changed ?? last.metadata.confState, index, term },
    });
  }
}
