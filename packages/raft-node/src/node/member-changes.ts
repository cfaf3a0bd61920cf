import { ReplicationError } from '@tikv-client/replication';
import type { Member, NewMember, ReplicationErrorCode, ReplicatorCall } from '@tikv-client/replication';
import { checkPeerUrls } from '@tikv-client/replication/internal';
import type { Clock } from '@tikv-client/runtime';
import type { MemberChange } from '../membership/member-change.js';
import { memberId } from '../membership/member-id.js';
import { mayAdd, mayPromote, mayRemove } from '../membership/reconfiguration.js';
import type { ResolvedNodeOptions } from '../model/node-options.js';
import type { PeerCalls } from '../peers/peer-calls.js';
import type { RaftDriver } from '../replication/raft-driver.js';

/** The fraction of the leader's log that a learner must have before it can be promoted, as in etcd. */
const readyFraction = 0.9;

/** Validates membership changes as far as one member can, and proposes them. */
export class MemberChanges {
  readonly #driver: RaftDriver;
  readonly #peerCalls: PeerCalls;
  readonly #options: ResolvedNodeOptions;
  readonly #clock: Clock;

  constructor(driver: RaftDriver, peerCalls: PeerCalls, options: ResolvedNodeOptions, clock: Clock) {
    this.#driver = driver;
    this.#peerCalls = peerCalls;
    this.#options = options;
    this.#clock = clock;
    peerCalls.setHandler('promote', async (id) => {
      await this.#promoteAsLeader(BigInt(Buffer.from(id).toString()), {});
      return new Uint8Array();
    });
  }

  async add(
    added: NewMember,
    call: ReplicatorCall,
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }> {
    const { peerUrls, isLearner } = added;
    const { maxLearners } = this.#options;
    checkPeerUrls(peerUrls);
    this.#assertSafe(mayAdd(this.#driver.members, isLearner, this.#driver.peers));
    const id = added.id ?? memberId(peerUrls, '', Math.floor(this.#clock.now() / 1_000));
    const member: Member = { id, name: '', peerUrls: Array.from(peerUrls), clientUrls: [], isLearner };
    return { member, members: await this.#propose({ kind: 'add', member, maxLearners }, call) };
  }

  async remove(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    this.#assertSafe(mayRemove(this.#driver.members, id, this.#driver.peers));
    return this.#propose({ kind: 'remove', id }, call);
  }

  async update(id: bigint, peerUrls: readonly string[], call: ReplicatorCall): Promise<readonly Member[]> {
    checkPeerUrls(peerUrls);
    return this.#propose({ kind: 'update', id, peerUrls: Array.from(peerUrls) }, call);
  }

  /** Only the leader knows the learner's progress, so a follower forwards the call. */
  async promote(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    const { calls, leader, reads } = this.#driver;
    calls.assertOpen();
    if (leader.id === 0n) throw new ReplicationError('no-leader', 'there is no leader to promote the learner');
    if (leader.id === this.#driver.id) return this.#promoteAsLeader(id, call);
    // As in etcd, a forwarded promotion is capped at the request timeout, unlike other membership changes.
    const forwarded = calls.begin<Uint8Array>(call);
    this.#peerCalls.send(leader.id, 'promote', Buffer.from(id.toString()), forwarded);
    await forwarded.promise;
    try {
      const read = calls.begin<void>(call);
      reads.add(read, {});
      await read.promise;
    } catch (error) {
      if (!(error instanceof ReplicationError)) throw error;
      // Only the read after the promotion failed. The leader did promote the learner, so the error must not claim that
      // the call had no effect.
      const code = error.code === 'timeout-not-proposed' ? 'timeout' : error.code;
      const message = `the leader promoted the learner, but this member has not applied the change: ${error.message}`;
      throw new ReplicationError(code, message, { cause: error, outcome: 'undetermined' });
    }
    return this.#driver.members;
  }

  async #promoteAsLeader(id: bigint, call: ReplicatorCall): Promise<readonly Member[]> {
    const driver = this.#driver;
    const member = driver.applier.membership.get(id);
    if (member === undefined) throw new ReplicationError('member-not-found', `there is no member ${id.toString(16)}`);
    if (!member.isLearner) throw new ReplicationError('member-not-learner', `${id.toString(16)} is not a learner`);
    const [learner, leader] = [driver.matchOf(id), driver.matchOf(driver.id)];
    if (leader === undefined) throw new ReplicationError('not-leader', 'only the leader can promote');
    if (!driver.peers.isConnected(id) || Number(learner ?? 0n) < readyFraction * Number(leader)) {
      throw new ReplicationError('learner-not-ready', `${id.toString(16)} has ${learner} of ${leader} entries`);
    }
    this.#assertSafe(mayPromote(driver.members));
    return this.#propose({ kind: 'promote', id }, call);
  }

  async #propose(change: MemberChange, call: ReplicatorCall): Promise<readonly Member[]> {
    // A change may wait for earlier changes and for a new quorum, so its deadline is not capped.
    const pending = this.#driver.calls.begin<void>(call, true);
    this.#driver.memberProposals.add(change, pending);
    await pending.promise;
    return this.#driver.members;
  }

  #assertSafe(problem: ReplicationErrorCode | undefined): void {
    if (problem === undefined || !this.#options.strictReconfigCheck) return;
    throw new ReplicationError(problem, `the change could leave the cluster without a quorum: ${problem}`);
  }
}
