import type { EtcdStore, StoreResult } from '@tikv-client/etcd-server';
import { decodeCommand } from '@tikv-client/etcd-server/internal';
import type { Backend, Capabilities, MembershipChanges } from '@tikv-client/etcd-server/internal';
import type {
  Member,
  PeerHandler,
  ReadCall,
  Replicator,
  ReplicatorCall,
  ReplicatorStatus,
} from '@tikv-client/raft-node';

/**
 * A store and its `Replicator` as the backend of etcd's services. It calls the deprecated `ask` and `answer` on
 * purpose: every `Replicator` has these two methods, and existing wrappers intercept them.
 */
export class RaftBackend implements Backend {
  readonly store: EtcdStore;
  readonly membership: MembershipChanges;
  readonly hashKeys: Capabilities['hashKeys'] = (revision) => this.store.hashKeys(revision);
  readonly takeSnapshot: Capabilities['takeSnapshot'] = () => this.store.takeSnapshot();
  readonly #node: Replicator<StoreResult>;

  constructor(store: EtcdStore, node: Replicator<StoreResult>) {
    this.store = store;
    this.membership = node;
    this.#node = node;
  }

  get status(): ReplicatorStatus {
    return this.#node.status;
  }

  get members(): readonly Member[] {
    return this.#node.members;
  }

  propose(command: Uint8Array, call?: ReplicatorCall): Promise<StoreResult> {
    const { auth, permission } = this.store.state;
    const rejection = auth.enabled ? permission.rejectionBeforeLog(decodeCommand(command)) : undefined;
    return rejection === undefined ? this.#node.propose(command, call) : Promise.resolve(rejection);
  }

  linearize(call?: ReadCall): Promise<void> {
    return this.#node.linearize(call);
  }

  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void {
    return this.#node.onLeaderChange(listener);
  }

  onStallChange(listener: () => void): () => void {
    return this.#node.onStallChange?.(listener) ?? (() => undefined);
  }

  transferLeadership(to: bigint, call?: ReplicatorCall): Promise<void> {
    return this.#node.transferLeadership(to, call);
  }

  callPeer(leader: bigint, request: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array> {
    return this.#node.ask(leader, request, call);
  }

  setPeerHandler(handler: PeerHandler): void {
    this.#node.answer(handler);
  }
}
