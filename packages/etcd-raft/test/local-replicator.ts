import { ReplicationError } from '@tikv-client/raft-node';
import type { Member, PeerHandler, Replicator, ReplicatorStatus, StateMachine } from '@tikv-client/raft-node';

/** A cluster of one that keeps no log: proposals are applied at once, in order. */
export class LocalReplicator<Result> implements Replicator<Result> {
  readonly #machine: StateMachine<Result>;
  readonly #listeners = new Set<(leader: bigint | undefined, term: bigint) => void>();
  #applying: Promise<unknown> = Promise.resolve();
  #index = 0n;
  #term = 2n;
  #leads = true;
  #failure: Error | undefined;

  constructor(machine: StateMachine<Result>) {
    this.#machine = machine;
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

  attend(): undefined {}

  /** As when the disk fails. */
  fail(failure: Error): void {
    this.#failure = failure;
    this.setLeading(false);
  }

  /** The member stops leading, or leads in a new term. */
  setLeading(leads: boolean): void {
    this.#leads = leads;
    this.#term += 1n;
    for (const listener of this.#listeners) listener(this.status.leader, this.#term);
  }

  propose(data: Uint8Array): Promise<Result> {
    if (!this.#leads) return Promise.reject(new ReplicationError('no-leader', 'nobody leads'));
    this.#index += 1n;
    const entry = { index: this.#index, term: this.#term, data: Uint8Array.from(data) };
    const result = this.#applying.then(async () => {
      const [only] = await this.#machine.apply([entry]);
      return only!;
    });
    this.#applying = result.catch(() => undefined);
    return result;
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
    return refuse();
  }

  addMember(): Promise<never> {
    return refuse();
  }

  removeMember(): Promise<never> {
    return refuse();
  }

  updateMember(): Promise<never> {
    return refuse();
  }

  promoteMember(): Promise<never> {
    return refuse();
  }

  ask(): Promise<never> {
    return refuse();
  }

  answer(_handler: PeerHandler): void {}
}

function refuse(): Promise<never> {
  return Promise.reject(new ReplicationError('bad-transferee', 'a cluster of one has no other member'));
}
