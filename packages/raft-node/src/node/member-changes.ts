import type { Clock } from '@tikv-client/runtime';
import { MemberRequests } from './member-requests.js';
import type { Member, NewMember } from '../model/member.js';
import type { MemberChange } from '../membership/member-change.js';
import { memberId } from '../membership/member-id.js';
import { checkPeerUrls } from '../membership/peer-urls.js';
import { mayAdd, mayPromote, mayRemove } from '../membership/reconfiguration.js';
import type { ResolvedNodeOptions } from '../model/node-options.js';
import type { PeerQuestions } from '../peers/peer-questions.js';
import type { Peers } from '../peers/peers.js';
import type { PendingCalls } from '../model/pending-calls.js';
import type { RaftDriver } from '../write/raft-driver.js';
import { ReplicationError } from '../model/replication-error.js';
import type { ReplicationErrorCode } from '../model/replication-error.js';
import type { ReplicatorCall } from '../model/replicator.js';

/** How much of the leader's log a learner must have to be promoted; as in etcd. */
const readyShare = 0.9;

/** What changes of members need of the node they are asked for at. */
export interface MemberChangesHost<Result> {
  readonly self: bigint;
  readonly options: ResolvedNodeOptions;
  readonly clock: Clock;
  readonly driver: RaftDriver<Result>;
  readonly peers: Peers;
  readonly questions: PeerQuestions;
  readonly calls: PendingCalls;
  /** Throws `ReplicationError` once the node has stopped or its disk has failed. */
  checkRunning(): void;
  /** Names a request, unlike all others of the cluster. */
  nextName(): string;
  /** Resolves when this member has applied all that was answered before. */
  linearize(call: ReplicatorCall): Promise<void>;
}

/** Members are added, removed, changed and promoted through the log, after the checks that need no log. */
export class MemberChanges<Result> {
  readonly #host: MemberChangesHost<Result>;
  readonly #requests: MemberRequests;

  constructor(host: MemberChangesHost<Result>) {
    this.#host = host;
    this.#requests = new MemberRequests((change) => {
      const { lead } = host.driver;
      if (lead !== 0n) host.driver.tell((raft) => raft.proposeConfChange(change));
      return lead !== 0n;
    });
    host.questions.on('promote', async (id) => {
      await this.#promote(BigInt(Buffer.from(id).toString()), {});
      return new Uint8Array();
    });
  }

  async add(
    added: NewMember,
    call: ReplicatorCall,
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }> {
    const { peerUrls, isLearner } = added;
    const { clock, options, peers } = this.#host;
    const { maxLearners } = options;
    checkPeerUrls(peerUrls);
    this.#check(() => mayAdd(this.#members, isLearner, peers));
    const id = added.id ?? memberId(peerUrls, '', Math.floor(clock.now() / 1_000));
    const member: Member = { id, name: '', peerUrls: Array.from(peerUrls), clientUrls: [], isLearner };
    return { member, members: await this.#change({ kind: 'add', member, maxLearners }, call) };
  }

  async remove(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    this.#check(() => mayRemove(this.#members, id, this.#host.peers));
    return this.#change({ kind: 'remove', id }, call);
  }

  async update(id: bigint, peerUrls: readonly string[], call: ReplicatorCall): Promise<readonly Member[]> {
    checkPeerUrls(peerUrls);
    return this.#change({ kind: 'update', id, peerUrls: Array.from(peerUrls) }, call);
  }

  /** Only the leader knows how far the learner is, so others ask it. */
  async promote(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    this.#host.checkRunning();
    const { self, driver, calls, questions } = this.#host;
    if (driver.lead === 0n) throw new ReplicationError('no-leader', 'there is no leader to ask');
    if (driver.lead === self) return this.#promote(id, call);
    // As in etcd, who asks the leader waits no longer than for other calls.
    const question = calls.begin<Uint8Array>(call);
    questions.ask(driver.lead, 'promote', Buffer.from(id.toString()), question);
    await question.promise;
    await this.#host.linearize(call);
    return this.#members;
  }

  /** A change has come back from the log; `refusal`: members did not apply it. */
  settle(request: string, refusal: ReplicationErrorCode | undefined): void {
    const error = refusal && new ReplicationError(refusal, `the change is refused: ${refusal}`);
    this.#requests.settle(request, error);
  }

  tick(): void {
    this.#requests.tick();
  }

  get #members(): readonly Member[] {
    return this.#host.driver.membership.members;
  }

  async #change(change: MemberChange, call: ReplicatorCall): Promise<readonly Member[]> {
    this.#host.checkRunning();
    // A change waits for others that are under way, and for a majority that has it.
    const pending = this.#host.calls.begin<void>(call, true);
    this.#requests.add(this.#host.nextName(), change, pending);
    await pending.promise;
    return this.#members;
  }

  async #promote(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    const { self, driver, peers } = this.#host;
    const member = driver.membership.get(id);
    if (member === undefined) throw new ReplicationError('member-not-found', `there is no member ${id.toString(16)}`);
    if (!member.isLearner) throw new ReplicationError('member-not-learner', `${id.toString(16)} is no learner`);
    const [learner, leader] = [driver.matchOf(id), driver.matchOf(self)];
    if (leader === undefined) throw new ReplicationError('not-leader', 'only the leader can promote');
    if (!peers.isConnected(id) || Number(learner ?? 0n) < readyShare * Number(leader)) {
      throw new ReplicationError('learner-not-ready', `${id.toString(16)} has ${learner} of ${leader} entries`);
    }
    this.#check(() => mayPromote(this.#members));
    return this.#change({ kind: 'promote', id }, call);
  }

  #check(rule: () => ReplicationErrorCode | undefined): void {
    const refusal = this.#host.options.strictReconfigCheck ? rule() : undefined;
    if (refusal !== undefined) throw new ReplicationError(refusal, `the change could stop the cluster: ${refusal}`);
  }
}
