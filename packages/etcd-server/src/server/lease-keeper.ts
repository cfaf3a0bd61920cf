import type { Timer } from '@tikv-client/runtime';
import type { Caller } from '../store/auth/auth-table.js';
import { Refusal, UndeterminedOutcome } from '../store/etcd-errors.js';
import { LeaseClock } from '../store/lease/lease-clock.js';
import type { LeaseTtl } from '../store/lease/lease-table.js';
import type { LeaseTime } from '../store/lease/lease-times.js';
import { isDepthProbe } from './deep-txns.js';
import { leaseResponses, leaseRequests } from './lease-requests.js';
import type { LeaseResponse, LeaseRequest } from './lease-requests.js';
import { unbounded } from './call-context.js';
import { command } from './served-member.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';

const tickMs = 500;
/** The maximum number of revocations per tick. */
const revocationsPerTick = 500;
const maxRevocationsInFlight = 16;
/** The maximum number of lease checkpoints in one log entry. */
const checkpointsPerEntry = 1000;
/** The caller of commands that the leader proposes itself. */
const internalCaller: Caller = { user: '', authRevision: 0 };
/**
 * The number of election timeouts after which a renewal without a response from a leader fails. This member may be
 * partitioned, so the client should fail over. etcd waits for 7 s, which is long enough to lose a short lease.
 */
const renewalElectionTimeouts = 3;
/** How long a confirmation of leadership is reused. It is three ticks of etcd's Raft. */
const confirmationReuseMs = 300;
/**
 * The number of election timeouts after which a confirmation of leadership is too old to trust. Electing a new leader
 * takes one election timeout, and the new leader extends all leases by another election timeout.
 */
const confirmationElectionTimeouts = 2;

/** Tracks lease expiry while this member is the leader, and otherwise forwards lease requests to the leader. */
export class LeaseKeeper {
  readonly #member: ServedMember;
  readonly #clock = new LeaseClock();
  readonly #leaseTime: () => number;
  readonly #unlisten: () => void;
  #timer: Timer | undefined;
  #promotionRetry: Timer | undefined;
  #revoking = 0;
  #confirmedAt = -Infinity;
  #checkpointAt = 0;
  #confirmation: Promise<void> | undefined;
  /** Callbacks that wait for a lease's revocation, by lease ID. */
  readonly #revocationWaiters = new Map<bigint, (() => void)[]>();
  #isClosed = false;
  #renewals = 0;
  #expirations = 0;

  constructor(member: ServedMember) {
    this.#member = member;
    this.#leaseTime = member.backend.leaseTime ?? (() => this.#now());
    this.#unlisten = member.backend.onLeaderChange(() => this.#leaderChanged());
    member.backend.setPeerHandler(async (request) =>
      isDepthProbe(request) ? request : this.#servePeer(leaseRequests.decode(request)),
    );
    this.#leaderChanged();
    this.#tick();
  }

  /** The number of renewals that this member has served as leader. */
  get renewals(): number {
    return this.#renewals;
  }

  /** The number of expired leases that this member has revoked. */
  get expirations(): number {
    return this.#expirations;
  }

  close(): void {
    this.#isClosed = true;
    this.#unlisten();
    this.#timer?.cancel();
    this.#promotionRetry?.cancel();
    this.#wakeAll();
  }

  granted(lease: LeaseTtl): void {
    this.#clock.granted(lease, this.#leaseTime());
  }

  revoked(id: bigint): void {
    this.#clock.revoked(id);
    for (const wake of this.#revocationWaiters.get(id) ?? []) wake();
    this.#revocationWaiters.delete(id);
  }

  /** Handles a restored snapshot. Only followers receive snapshots, so this member is not the leader. */
  restored(): void {
    this.#clock.demote();
    this.#wakeAll();
  }

  /**
   * Renews a lease. Returns its TTL in seconds, or 0 if it no longer exists.
   * @throws UndeterminedOutcome if no leader responded in time, and a forwarded attempt may have renewed the lease
   * @throws Refusal if no leader served the renewal in time, and it had no effect
   */
  async renew(id: bigint, call: CallContext): Promise<bigint> {
    const { clock, options } = this.#member;
    const deadline = Math.min(call.deadline, clock.monotonic() + renewalElectionTimeouts * options.electionTimeoutMs);
    const { metadata, signal } = call;
    return (await this.#callLeader({ kind: 'renew', id }, { metadata, signal, deadline })).ttl;
  }

  /** Returns `undefined` for an unknown lease. @throws Refusal if no leader responded in time */
  async timeToLive(id: bigint, call: CallContext): Promise<{ ttl: bigint; granted: bigint } | undefined> {
    const { known, ttl, granted } = await this.#callLeader({ kind: 'timeToLive', id }, call);
    return known ? { ttl, granted } : undefined;
  }

  /** Sorts leases by expiry, soonest first. A follower does not know the expiry times, and keeps the given order. */
  byExpiry(ids: readonly bigint[]): bigint[] {
    const now = this.#leaseTime();
    const left = (id: bigint): number => this.#clock.remainingMs(id, now) ?? 0;
    return ids.toSorted((a, b) => left(a) - left(b));
  }

  async #callLeader(request: LeaseRequest, call: CallContext): Promise<LeaseResponse> {
    const { clock, options, backend } = this.#member;
    const giveUpAt = Math.min(call.deadline, clock.monotonic() + 5000 + 2 * options.electionTimeoutMs);
    let mayBeRenewed = false;
    for (;;) {
      const { leader, memberId } = backend.status;
      if (leader === memberId) {
        const response = await this.#serveAsLeader(request, call);
        if (response !== undefined) return response;
      } else if (leader !== undefined) {
        try {
          const reply = await backend.callPeer(leader, leaseRequests.encode(request), {
            signal: call.signal,
            deadline: Math.min(giveUpAt, clock.monotonic() + options.electionTimeoutMs),
          });
          const response = leaseResponses.decode(reply);
          if (response !== undefined) return response;
        } catch {
          // Retry with the next leader. This one may have received the request.
          mayBeRenewed = request.kind === 'renew';
        }
      }
      if (clock.monotonic() >= giveUpAt) {
        const reason = backend.status.leader === undefined ? 'no-leader' : 'timeout';
        throw mayBeRenewed ? new UndeterminedOutcome(reason) : new Refusal(reason);
      }
      await clock.sleep(50, call.signal);
    }
  }

  async #servePeer(request: LeaseRequest): Promise<Uint8Array> {
    const call: CallContext = {
      metadata: [],
      signal: new AbortController().signal,
      deadline: this.#now() + this.#member.options.electionTimeoutMs,
    };
    return leaseResponses.encode(await this.#serveAsLeader(request, call));
  }

  /** Returns `undefined` unless this member is the confirmed leader. */
  async #serveAsLeader({ kind, id }: LeaseRequest, call: CallContext): Promise<LeaseResponse | undefined> {
    if (!(await this.#confirmLeadership(call)) || !this.#clock.isPrimary) return undefined;
    // A recent grant may be committed but not applied, or applied but not yet written to the storage engine. The lease
    // clock does not have that lease yet, so catch up first.
    if (this.#clock.remainingMs(id, this.#leaseTime()) === undefined || kind === 'timeToLive')
      await this.#member.catchUp(call);
    // Leadership may have been lost during the catch-up, and only the leader is guaranteed to have the leases.
    if (!this.#clock.isPrimary) return undefined;
    const lease = this.#member.store.state.leases.get(id);
    if (lease === undefined) return { known: false, ttl: 0n, granted: 0n };
    const left = this.#clock.remainingMs(id, this.#leaseTime());
    // The lease was granted during the catch-up, and is still being written.
    if (left === undefined) return undefined;
    if (kind === 'timeToLive') return { known: true, ttl: BigInt(Math.trunc(left / 1000)), granted: lease.ttl };
    if (this.#clock.renew(lease, this.#leaseTime())) {
      this.#renewals += 1;
      // Clear the checkpoint, or the next leader would use the remaining TTL from before this renewal.
      if (lease.remainingTtl > 0n && !(await this.#clearCheckpoint(id))) return undefined;
      return { known: true, ttl: lease.ttl, granted: lease.ttl };
    }
    if (!this.#clock.isPrimary) return undefined;
    // The lease has expired, but is gone only once its revocation is applied.
    await this.#waitForRevocation(id);
    return this.#clock.isPrimary ? { known: false, ttl: 0n, granted: 0n } : undefined;
  }

  #waitForRevocation(id: bigint): Promise<void> {
    return new Promise((resolve) => {
      this.#revocationWaiters.set(id, [...(this.#revocationWaiters.get(id) ?? []), resolve]);
    });
  }

  /**
   * Confirms leadership with a quorum, because a partitioned or paused leader may have been replaced without noticing.
   */
  async #confirmLeadership(call: CallContext): Promise<boolean> {
    if (!this.#member.isLeader) return false;
    if (this.#now() - this.#confirmedAt > confirmationReuseMs) {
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
      // The process may have been paused since, for long enough that a new leader is already expiring leases.
      const isOld = this.#now() - begun > confirmationElectionTimeouts * this.#member.options.electionTimeoutMs;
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
    // Start timing leases only after applying all entries of earlier leaders.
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
        if (this.#isClosed) return;
        this.#promotionRetry?.cancel();
        this.#promotionRetry = this.#member.clock.setTimer(tickMs, () => this.#leaderChanged());
      },
    );
  }

  #tick(): void {
    this.#timer = this.#member.clock.setTimer(tickMs, () => {
      this.#revokeExpired();
      this.#checkpointRemaining();
      this.#tick();
    });
    this.#timer.unref();
  }

  #revokeExpired(): void {
    if (!this.#clock.isPrimary) return;
    const capacity = maxRevocationsInFlight - this.#revoking;
    // Poll the lease clock even if no more revocations may start, because it detects process pauses from the gaps
    // between polls.
    const expired = this.#clock.expired(this.#leaseTime(), capacity > 0 ? revocationsPerTick : 0);
    if (expired.length === 0) return;
    const { term } = this.#member.backend.status;
    const waiting = expired.values();
    const revokeNext = async (): Promise<void> => {
      this.#revoking += 1;
      for (const ID of waiting) {
        if (this.#isClosed || !this.#member.isLeader) break;
        // While it was queued, the lease may have been revoked and its ID reused.
        if ((this.#clock.remainingMs(ID, this.#leaseTime()) ?? Infinity) > 0) continue;
        // After a failure the lease stays expired, and a later tick retries.
        await this.#member.propose(command('expireLease', { ID, term }), unbounded(), internalCaller).then(
          () => (this.#expirations += 1),
          (error: unknown) => {
            const lease = ID.toString(16);
            this.#member.logger.debug('failed to revoke an expired lease', { lease, error: String(error) });
          },
        );
      }
      this.#revoking -= 1;
    };
    for (let count = 0; count < Math.min(capacity, expired.length); count += 1) void revokeNext();
  }

  #checkpointRemaining(): void {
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

  /** Clears a lease's checkpoint. Returns false if this member has lost its leadership. */
  async #clearCheckpoint(id: bigint): Promise<boolean> {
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
    await this.#member.propose(command('leaseCheckpoint', { term, checkpoints }), unbounded(), internalCaller);
  }

  #wakeAll(): void {
    for (const wakes of this.#revocationWaiters.values()) for (const wake of wakes) wake();
    this.#revocationWaiters.clear();
  }

  #now(): number {
    return this.#member.clock.monotonic();
  }
}
