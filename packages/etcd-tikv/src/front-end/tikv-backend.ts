import type { Backend, Capabilities } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import type { Member, PeerHandler, ReplicatorCall, ReplicatorStatus } from '@tikv-client/replication';
import { PendingCalls } from '@tikv-client/replication/internal';
import type { PendingCall } from '@tikv-client/replication/internal';
import type { Timer } from '@tikv-client/runtime';
import type { EtcdStoreError } from '../format/store-error.js';
import { SequencerLink } from '../peers/sequencer-link.js';
import { maxWaiting, tooManyRequests } from '../sequencer/proposal-queue.js';
import type { Proposal } from '../sequencer/proposal-queue.js';
import type { Route } from '../sequencer/route.js';
import type { TikvStore } from '../store/tikv-store.js';
import { Election } from './election.js';
import type { ElectionDeps } from './election.js';

/** A call that waits for a sequencer. */
interface Waiting {
  readonly call: Pick<PendingCall<unknown>, 'isSettled' | 'reject'>;
  readonly bytes: number;
  readonly send: (route: Route) => void;
}

/**
 * The backend of etcd's services on one front end. It presents the front ends as the members of a cluster, and the
 * sequencer as their leader.
 */
export class TikvBackend implements Backend {
  readonly store: TikvStore;
  readonly leaseTime = (): number => this.#deps.leaseTime.now();
  readonly unsupported = {
    membership: 'etcd-tikv does not serve member changes: a front end joins by starting, and leaves by stopping',
    hashKeys: 'etcd-tikv does not serve hashes: all front ends read the same copy of the data',
  };
  readonly takeSnapshot: Capabilities['takeSnapshot'];
  readonly election: Election;
  /** Resolves if the store can no longer be served. */
  readonly failed: Promise<EtcdStoreError>;
  readonly #deps: ElectionDeps;
  readonly #memberId: bigint;
  readonly #calls: PendingCalls;
  readonly #listeners = new Set<(leader: bigint | undefined, term: bigint) => void>();
  #route: Route | undefined;
  #leader: bigint | undefined;
  #forgetLeader: Timer | undefined;
  #waiting: Waiting[] = [];
  #waitingBytes = 0;
  #leaseHandler: PeerHandler | undefined;
  #failure: EtcdStoreError | undefined;
  #timer: Timer;

  constructor(deps: ElectionDeps, memberId: bigint, takeSnapshot: Capabilities['takeSnapshot']) {
    this.store = deps.store;
    this.takeSnapshot = takeSnapshot;
    this.#deps = deps;
    this.#memberId = memberId;
    this.#calls = new PendingCalls(deps.clock, deps.timing.requestMs, ({ stage }) => {
      const outcome = stage === 'sent' ? 'undetermined' : 'not-applied';
      return new ReplicationError('timeout', 'the sequencer did not respond in time', { outcome });
    });
    this.#timer = this.#scheduleTick();
    let onFailed!: (error: EtcdStoreError) => void;
    this.failed = new Promise((resolve) => (onFailed = resolve));
    this.election = new Election(deps, {
      routeChanged: (route) => this.#routeChanged(route),
      onLeaseRequest: (request, from) => this.#leaseHandler!(request, from),
      failed: (error) => {
        this.#failure = error;
        this.#calls.close('storage-failed', error.message, error);
        this.#routeChanged(undefined);
        onFailed(error);
      },
    });
  }

  get status(): ReplicatorStatus {
    const { appliedIndex, position } = this.store;
    return {
      clusterId: position.clusterId,
      memberId: this.#memberId,
      leader: this.#leader,
      term: position.epoch,
      committedIndex: appliedIndex,
      appliedIndex,
      isLearner: false,
      failure: this.#failure,
    };
  }

  get members(): readonly Member[] {
    return this.election.members;
  }

  async propose(data: Uint8Array, limits: ReplicatorCall = {}): Promise<object> {
    const call = this.#calls.begin<object>(limits);
    const deadline = Math.min(limits.deadline ?? Infinity, call.startedAt + this.#calls.timeoutMs);
    const route = (): void => {
      call.stage = 'queued';
      this.#dispatch({ call, bytes: data.length, send: (open) => open.submit(proposal) });
    };
    const proposal = new LocalProposal(call, data, deadline, route);
    route();
    return call.promise;
  }

  /** A read continues across a change of sequencer, even if `endsWithLeader` is set. */
  async linearize(limits: ReplicatorCall = {}): Promise<void> {
    const call = this.#calls.begin<void>(limits);
    call.stage = 'reading';
    const waiting: Waiting = {
      call,
      bytes: 0,
      send: (route) =>
        void route.confirm().then(
          () => call.resolve(),
          () => this.#dispatch(waiting),
        ),
    };
    this.#dispatch(waiting);
    return call.promise;
  }

  checkReads(): void {
    if (this.store.health.isFailing) throw new Error('this front end cannot read from TiKV');
  }

  checkWrites(): void {
    if (this.#route?.isFailing === true) throw new Error('the sequencer cannot commit writes to TiKV');
  }

  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async transferLeadership(to: bigint, limits: ReplicatorCall = {}): Promise<void> {
    if (this.status.leader !== this.#memberId) throw new ReplicationError('not-leader', 'this is not the sequencer');
    if (to === this.#memberId) return;
    if (!this.election.handOver(to)) throw new ReplicationError('bad-transferee', 'that front end is not connected');
    const call = this.#calls.begin<void>(limits);
    const unlisten = this.onLeaderChange((leader) => leader === to && call.resolve());
    await call.promise.finally(unlisten);
  }

  async callPeer(member: bigint, request: Uint8Array, limits: ReplicatorCall = {}): Promise<Uint8Array> {
    const route = this.#route;
    if (!(route instanceof SequencerLink) || route.sequencerId !== member) {
      throw new ReplicationError('peer-unreachable', 'that front end is not the sequencer');
    }
    const call = this.#calls.begin<Uint8Array>(limits);
    route.callLeaseKeeper(request).then(
      (response) => call.resolve(response),
      (error: unknown) => call.reject(error),
    );
    return call.promise;
  }

  setPeerHandler(handler: PeerHandler): void {
    this.#leaseHandler = handler;
  }

  /** Stops at once, and rejects all calls. */
  close(): void {
    this.#timer.cancel();
    this.election.close();
    this.#forgetLeader?.cancel();
    this.#calls.close('stopped', 'the front end has stopped');
  }

  #dispatch(waiting: Waiting): void {
    if (waiting.call.isSettled) return;
    if (this.#route?.isOpen === true) return waiting.send(this.#route);
    if (this.#waiting.length >= maxWaiting.commands || this.#waitingBytes >= maxWaiting.bytes) {
      return waiting.call.reject(tooManyRequests());
    }
    this.#waiting.push(waiting);
    this.#waitingBytes += waiting.bytes;
  }

  /** Sends the waiting calls if there is a route, and drops those that have timed out. */
  #dispatchWaiting(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#waitingBytes = 0;
    for (const one of waiting) this.#dispatch(one);
  }

  #routeChanged(route: Route | undefined): void {
    const { clock, timing } = this.#deps;
    const former = this.#route;
    this.#route = route;
    this.#forgetLeader?.cancel();
    if (route === undefined && former instanceof SequencerLink) {
      // Like a Raft follower, keep reporting the former leader until a successor is overdue. Otherwise every takeover
      // would cancel the watches that require a leader, and Kubernetes would list everything again.
      this.#forgetLeader = clock.setTimer(Math.max(0, timing.stallMs - former.silentMs), () =>
        this.#setLeader(undefined),
      );
    } else {
      this.#setLeader(route?.sequencerId);
    }
    this.#dispatchWaiting();
  }

  #setLeader(leader: bigint | undefined): void {
    this.#leader = leader;
    for (const listener of this.#listeners) listener(leader, this.status.term);
  }

  #scheduleTick(): Timer {
    return this.#deps.clock.setTimer(this.#deps.timing.probeMs, () => {
      this.#timer = this.#scheduleTick();
      this.#calls.tick();
      this.#dispatchWaiting();
    });
  }
}

/** A command of this front end's own clients. */
class LocalProposal implements Proposal {
  readonly data: Uint8Array;
  readonly deadline: number;
  readonly reroute: () => void;
  readonly #call: PendingCall<object>;

  constructor(call: PendingCall<object>, data: Uint8Array, deadline: number, reroute: () => void) {
    this.#call = call;
    this.data = data;
    this.deadline = deadline;
    this.reroute = reroute;
  }

  get isAbandoned(): boolean {
    return this.#call.isSettled;
  }

  started(): void {
    this.#call.stage = 'sent';
  }

  resolve(result: object): void {
    this.#call.resolve(result);
  }

  reject(error: Error): void {
    this.#call.reject(error);
  }
}
