import type { Timer } from '@tikv-client/runtime';
import type { Caller } from '../store/auth/auth-table.js';
import { Refusal, UndeterminedOutcome } from '../store/etcd-errors.js';
import { LeaseClock } from '../store/lease/lease-clock.js';
import type { LeaseTtl } from '../store/lease/lease-table.js';
import type { LeaseTime } from '../store/lease/lease-times.js';
import { leaseAnswers, leaseQuestions } from './lease-questions.js';
import type { LeaseAnswer, LeaseQuestion } from './lease-questions.js';
import { command, unbounded } from './served-member.js';
import type { CallContext, ServedMember } from './served-member.js';

const tickMs = 500;
/** Leases revoked per tick, and how many revocations wait for the cluster at once. */
const revocationsPerTick = 500;
const revocationsAtOnce = 16;
/** Leases in one entry of the log. */
const checkpointsPerEntry = 1000;
/** The leader's own doing. */
const nobody: Caller = { user: '', authRevision: 0 };
/**
 * Election timeouts after which a renewal ends that no leader answers: this member may be cut off, and clients take their leases to another
 * one. etcd lets them wait for 7 s, in which a short lease is lost.
 */
const patience = 3;
/** Ticks of etcd's raft for which a leader that was confirmed may go on believing it. */
const confirmedMs = 300;
/** Election timeouts after which nobody can tell from a late confirmation who leads. A new leader comes after one, and adds one to leases. */
const confirmedFor = 2;

/** Times leases while its member leads, and asks the leader while it does not. */
export class LeaseKeeper {
  readonly #member: ServedMember;
  readonly #clock = new LeaseClock();
  readonly #leaseTime: () => number;
  readonly #unlisten: () => void;
  #timer: Timer | undefined;
  #revoking = 0;
  #confirmedAt = -Infinity;
  #checkpointAt = 0;
  #confirmation: Promise<void> | undefined;
  /** Waits for the next change of a lease's state, by lease. */
  readonly #ended = new Map<bigint, (() => void)[]>();
  #isClosed = false;
  #renewals = 0;
  #expirations = 0;

  constructor(member: ServedMember) {
    this.#member = member;
    this.#leaseTime = member.backend.leaseTime ?? (() => this.#now());
    this.#unlisten = member.backend.onLeaderChange(() => this.#leaderChanged());
    member.backend.setPeerHandler((question) => this.#answer(leaseQuestions.decode(question)));
    this.#leaderChanged();
    this.#tick();
  }

  /** Renewals that this member has granted as the leader. */
  get renewals(): number {
    return this.#renewals;
  }

  /** Leases that it has ended because nobody renewed them. */
  get expirations(): number {
    return this.#expirations;
  }

  close(): void {
    this.#isClosed = true;
    this.#unlisten();
    this.#timer?.cancel();
    this.#wakeAll();
  }

  granted(lease: LeaseTtl): void {
    this.#clock.granted(lease, this.#leaseTime());
  }

  revoked(id: bigint): void {
    this.#clock.revoked(id);
    for (const wake of this.#ended.get(id) ?? []) wake();
    this.#ended.delete(id);
  }

  /** The state was replaced: only who does not lead is sent snapshots. */
  restored(): void {
    this.#clock.demote();
    this.#wakeAll();
  }

  /**
   * Makes a lease last anew. Answers its seconds, 0 when there is no such lease any more.
   * @throws UndeterminedOutcome if the renewal was forwarded without a response, or else Refusal if no leader served it in time
   */
  async renew(id: bigint, call: CallContext): Promise<bigint> {
    const { clock, options } = this.#member;
    const deadline = Math.min(call.deadline, clock.monotonic() + patience * options.electionTimeoutMs);
    const { metadata, signal } = call;
    return (await this.#askLeader({ kind: 'renew', id }, { metadata, signal, deadline })).ttl;
  }

  /** Undefined when there is no such lease. @throws Refusal when no leader could be asked in time */
  async timeToLive(id: bigint, call: CallContext): Promise<{ ttl: bigint; granted: bigint } | undefined> {
    const { known, ttl, granted } = await this.#askLeader({ kind: 'timeToLive', id }, call);
    return known ? { ttl, granted } : undefined;
  }

  /** Those that end first come first, where this member leads; elsewhere as they were granted. */
  byExpiry(ids: readonly bigint[]): bigint[] {
    const now = this.#leaseTime();
    const left = (id: bigint): number => this.#clock.remainingMs(id, now) ?? 0;
    return ids.toSorted((a, b) => left(a) - left(b));
  }

  async #askLeader(question: LeaseQuestion, call: CallContext): Promise<LeaseAnswer> {
    const { clock, options, backend } = this.#member;
    const giveUpAt = Math.min(call.deadline, clock.monotonic() + 5000 + 2 * options.electionTimeoutMs);
    let mayBeRenewed = false;
    for (;;) {
      const { leader, memberId } = backend.status;
      if (leader === memberId) {
        const answer = await this.#answerAsLeader(question, call);
        if (answer !== undefined) return answer;
      } else if (leader !== undefined) {
        try {
          const reply = await backend.callPeer(leader, leaseQuestions.encode(question), {
            signal: call.signal,
            deadline: Math.min(giveUpAt, clock.monotonic() + options.electionTimeoutMs),
          });
          const answer = leaseAnswers.decode(reply);
          if (answer !== undefined) return answer;
        } catch {
          // Retry with the next leader. This one may have received the request.
          mayBeRenewed = question.kind === 'renew';
        }
      }
      if (clock.monotonic() >= giveUpAt) {
        const reason = backend.status.leader === undefined ? 'no-leader' : 'timeout';
        throw mayBeRenewed ? new UndeterminedOutcome(reason) : new Refusal(reason);
      }
      await clock.sleep(50, call.signal);
    }
  }

  async #answer(question: LeaseQuestion): Promise<Uint8Array> {
    const call: CallContext = {
      metadata: [],
      signal: new AbortController().signal,
      deadline: this.#now() + this.#member.options.electionTimeoutMs,
    };
    return leaseAnswers.encode(await this.#answerAsLeader(question, call));
  }

  /** Undefined when this member does not lead for certain. */
  async #answerAsLeader({ kind, id }: LeaseQuestion, call: CallContext): Promise<LeaseAnswer | undefined> {
    if (!(await this.#confirmLeadership(call)) || !this.#clock.isPrimary) return undefined;
    // What was granted a moment ago may be committed and not applied here, or applied and not in the engine: then the clock is not told yet.
    if (this.#clock.remainingMs(id, this.#leaseTime()) === undefined || kind === 'timeToLive')
      await this.#member.catchUp(call);
    // Only a leader is sure to have the leases.
    if (!this.#clock.isPrimary) return undefined;
    const lease = this.#member.store.state.leases.get(id);
    if (lease === undefined) return { known: false, ttl: 0n, granted: 0n };
    const left = this.#clock.remainingMs(id, this.#leaseTime());
    // Granted since, and still being written.
    if (left === undefined) return undefined;
    if (kind === 'timeToLive') return { known: true, ttl: BigInt(Math.trunc(left / 1000)), granted: lease.ttl };
    if (this.#clock.renew(lease, this.#leaseTime())) {
      this.#renewals += 1;
      // The next leader would take the renewed lease for an old one.
      if (lease.remainingTtl > 0n && !(await this.#noteRenewed(id))) return undefined;
      return { known: true, ttl: lease.ttl, granted: lease.ttl };
    }
    if (!this.#clock.isPrimary) return undefined;
    // It is over and about to be revoked. Only that decides.
    await this.#end(id);
    return this.#clock.isPrimary ? { known: false, ttl: 0n, granted: 0n } : undefined;
  }

  #end(id: bigint): Promise<void> {
    return new Promise((resolve) => {
      this.#ended.set(id, [...(this.#ended.get(id) ?? []), resolve]);
    });
  }

  /** A leader that was cut off or stood still may not know that there is another. */
  async #confirmLeadership(call: CallContext): Promise<boolean> {
    if (!this.#member.isLeader) return false;
    if (this.#now() - this.#confirmedAt > confirmedMs) {
      this.#confirmation ??= this.#confirm(call);
      try {
        await this.#confirmation;
      } catch {
        return false;
      }
    }
    return this.#member.isLeader;
  }

  async #confirm(call: CallContext): Promise<void> {
    const begun = this.#now();
    try {
      await this.#member.confirmLeader(call);
      // This process may have stood still since, for long enough that others have a leader and its leases end.
      const isOld = this.#now() - begun > confirmedFor * this.#member.options.electionTimeoutMs;
      if (isOld) throw new Refusal('not-leader');
      this.#confirmedAt = begun;
    } finally {
      this.#confirmation = undefined;
    }
  }

  #leaderChanged(): void {
    if (!this.#member.isLeader) {
      this.#clock.demote();
      this.#confirmedAt = -Infinity;
      this.#wakeAll();
      return;
    }
    if (this.#clock.isPrimary) return;
    const { term } = this.#member.backend.status;
    // Leases count from when this member has applied all that earlier leaders did.
    void this.#member.backend.linearize().then(
      () => {
        if (this.#isClosed || !this.#member.isLeader || this.#member.backend.status.term !== term) return;
        this.#clock.promote(
          this.#member.store.state.leases.all(),
          this.#leaseTime(),
          this.#member.options.electionTimeoutMs,
        );
      },
      () => {
        if (!this.#isClosed) this.#member.clock.setTimer(tickMs, () => this.#leaderChanged());
      },
    );
  }

  #tick(): void {
    this.#timer = this.#member.clock.setTimer(tickMs, () => {
      this.#revokeExpired();
      this.#noteRemaining();
      this.#tick();
    });
    this.#timer.unref();
  }

  #revokeExpired(): void {
    if (!this.#clock.isPrimary) return;
    const room = revocationsAtOnce - this.#revoking;
    // Asked also when there is no room: it notices pauses by how often it is.
    const expired = this.#clock.expired(this.#leaseTime(), room > 0 ? revocationsPerTick : 0);
    if (expired.length === 0) return;
    const { term } = this.#member.backend.status;
    const waiting = expired.values();
    const revokeNext = async (): Promise<void> => {
      this.#revoking += 1;
      for (const ID of waiting) {
        if (this.#isClosed || !this.#member.isLeader) break;
        // While it waited here it may have been revoked, and another one been granted under its id.
        if ((this.#clock.remainingMs(ID, this.#leaseTime()) ?? Infinity) > 0) continue;
        // What fails is tried again: the lease stays among the expired ones.
        await this.#member.propose(command('expireLease', { ID, term }), unbounded(), nobody).then(
          () => (this.#expirations += 1),
          (error: unknown) => {
            const lease = ID.toString(16);
            this.#member.logger.debug('failed to revoke an expired lease', { lease, error: String(error) });
          },
        );
      }
      this.#revoking -= 1;
    };
    for (let count = 0; count < Math.min(room, expired.length); count += 1) void revokeNext();
  }

  #noteRemaining(): void {
    const { leaseCheckpointIntervalMs: interval } = this.#member.options;
    if (interval === 0 || !this.#clock.isPrimary || this.#now() < this.#checkpointAt) return;
    this.#checkpointAt = this.#now() + interval;
    const due = this.#clock.checkpoints(this.#member.store.state.leases.all(), this.#leaseTime(), interval);
    for (let start = 0; start < due.length; start += checkpointsPerEntry) {
      this.#checkpoint(due.slice(start, start + checkpointsPerEntry)).catch((error: unknown) => {
        this.#member.logger.debug('failed to checkpoint leases', { error: String(error) });
      });
    }
  }

  /** False when there is another leader by now. */
  async #noteRenewed(id: bigint): Promise<boolean> {
    try {
      await this.#checkpoint([{ ID: id, remainingTTL: 0n }]);
      return true;
    } catch (error) {
      if (error instanceof Refusal && error.reason === 'not-leader') return false;
      throw error;
    }
  }

  async #checkpoint(checkpoints: readonly LeaseTime[]): Promise<void> {
    const { term } = this.#member.backend.status;
    await this.#member.propose(command('leaseCheckpoint', { term, checkpoints }), unbounded(), nobody);
  }

  #wakeAll(): void {
    for (const wakes of this.#ended.values()) for (const wake of wakes) wake();
    this.#ended.clear();
  }

  #now(): number {
    return this.#member.clock.monotonic();
  }
}
