import { ReplicationError } from '@tikv-client/replication';
import type { Member, ReplicatorStatus } from '@tikv-client/replication';
import type { EtcdStore, StoreResult } from '../src/store/etcd-store.js';
import type { Backend } from '../src/server/backend.js';

/** A single-member backend without a log. Proposals are applied immediately, in order. */
export class LocalBackend implements Backend {
  readonly store: EtcdStore;
  readonly hashKeys = (revision: bigint) => this.store.hashKeys(revision);
  readonly takeSnapshot = () => this.store.takeSnapshot();
  readonly #listeners = new Set<(leader: bigint | undefined, term: bigint) => void>();
  #applying: Promise<unknown> = Promise.resolve();
  #index = 0n;
  #term = 2n;
  #leads = true;
  #failure: Error | undefined;

  constructor(store: EtcdStore) {
    this.store = store;
  }

  readonly members: readonly Member[] = [
    { id: 1n, name: 'local', peerUrls: ['http://127.0.0.1:1'], clientUrls: ['http://127.0.0.1:2'], isLearner: false },
  ];

  get status(): ReplicatorStatus {
    return {
      clusterId: 7n,
      memberId: 1n,
      leader: this.#leads ? 1n : undefined,
      term: this.#term,
      committedIndex: this.#index,
      appliedIndex: this.#index,
      isLearner: false,
      failure: this.#failure,
    };
  }

  /** Simulates a disk failure. */
  fail(failure: Error): void {
    this.#failure = failure;
    this.setLeading(false);
  }

  /** Starts a new term, with or without this member as leader. */
  setLeading(leads: boolean): void {
    this.#leads = leads;
    this.#term += 1n;
    for (const listener of this.#listeners) listener(this.status.leader, this.#term);
  }

  async propose(data: Uint8Array): Promise<StoreResult> {
    return (await this.proposeAll([data]))[0]!;
  }

  proposeAll(commands: readonly Uint8Array[]): Promise<readonly StoreResult[]> {
    if (!this.#leads) return Promise.reject(new ReplicationError('no-leader', 'nobody leads'));
    const entries = commands.map((data) => ({ index: ++this.#index, term: this.#term, data: Uint8Array.from(data) }));
    const results = this.#applying.then(() => this.store.apply(entries));
    this.#applying = results.catch(() => undefined);
    return results;
  }

  async linearize(): Promise<void> {
    if (!this.#leads) throw new ReplicationError('timeout', 'nobody leads');
    await this.#applying;
  }

  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  transferLeadership(): Promise<void> {
    return rejectNoPeer();
  }

  callPeer(): Promise<never> {
    return rejectNoPeer();
  }

  setPeerHandler(): void {}
}

function rejectNoPeer(): Promise<never> {
  return Promise.reject(new ReplicationError('bad-transferee', 'a cluster of one has no other member'));
}
