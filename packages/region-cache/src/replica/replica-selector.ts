import type { RegionErrorKind } from '@tikv-client/errors';
import type { Random } from '@tikv-client/runtime';
import type { Region, Replica } from '../region/region.js';
import { isEpochStale } from '../region/region.js';
import type { BackoffBase, PendingBackoff } from './pending-backoffs.js';
import { PendingBackoffs } from './pending-backoffs.js';
import type { ReplicaRead, SelectOptions } from './replica-read.js';
import { scoreReplica } from './score.js';
import type { TrialFlag } from './trial.js';
import { Trial } from './trial.js';

/** Maximum attempts per replica while seeking the leader, as in client-go's replica selector. */
export const leaderAttempts = 10;
/** Maximum total time of those attempts, in milliseconds. */
export const leaderAttemptedMs = 50_000;

/** Where the next attempt goes. */
export interface Target {
  readonly index: number;
  readonly replica: Replica;
  /** Whether the replica serves the read itself (`Context.replica_read`). */
  readonly replicaRead: boolean;
  /** Whether it is a stale read (`Context.stale_read`). @default false */
  readonly staleRead?: boolean | undefined;
  /** The replica whose store forwards the request, if the target's store is unreachable. */
  readonly proxy?: Replica | undefined;
}

/** The criteria for choosing among all replicas. */
interface Criteria {
  readonly replicaRead: ReplicaRead;
  /** The labels and stores that the request prefers. */
  readonly preferences: SelectOptions;
  readonly accept?: ((replica: Replica, index: number) => boolean) | undefined;
}

type Choice = Pick<Target, 'index' | 'replica'>;

/**
 * Chooses the replica for each attempt of one request on one region. It is pure: it reads the state of the region and
 * its stores, and the caller reports each outcome.
 */
export class ReplicaSelector {
  readonly region: Region;
  readonly #options: SelectOptions;
  readonly #random: Random;
  readonly #trials: readonly Trial[];
  readonly #pendingBackoffs = new PendingBackoffs();
  /** The kind of replica to try next. It becomes `leader` after a leader hint in a `NotLeader` error. */
  #strategy: ReplicaRead;
  #busyThresholdMs: number;
  #attempts = 0;
  #surviveInvalidation = false;
  #probed = false;
  #busyLeader = -1;
  #busyCount = 0;
  #proxiesFailed = false;

  constructor(region: Region, options: SelectOptions, random: Random) {
    this.region = region;
    this.#options = options;
    this.#random = random;
    this.#strategy = this.#isStale ? 'mixed' : (options.replicaRead ?? 'leader');
    this.#busyThresholdMs = options.read ? (options.busyThresholdMs ?? 0) : 0;
    this.#trials = region.replicas.map(() => new Trial());
  }

  /** The replica to try now; undefined when no candidate is left, after which the region is looked up again. */
  next(now: number): Target | undefined {
    if (!this.region.valid) {
      if (!this.#surviveInvalidation) return undefined;
      this.#surviveInvalidation = false;
    }
    const target = this.#strategy === 'leader' ? this.#nextForLeader(now) : this.#nextAmongReplicas();
    if (target === undefined) return undefined;
    this.countAttempt(target.index);
    if (target.proxy !== undefined) this.#trial(this.region.replicas.indexOf(target.proxy)).attempts += 1;
    return target;
  }

  /** Counts an attempt made without calling `next`, such as a first attempt on the leader. */
  countAttempt(index: number): void {
    this.#attempts += 1;
    this.#trial(index).attempts += 1;
  }

  /** Charges a finished attempt's duration to its replica. */
  spent(index: number, elapsedMs: number): void {
    this.#trial(index).attemptedMs += elapsedMs;
  }

  /** Whether this replica has returned this kind of error before. */
  hasGiven(index: number, kind: RegionErrorKind): boolean {
    return this.#trial(index).errors.includes(kind);
  }

  /** Records an error. Returns what `hasGiven` returned before the call. */
  noteError(index: number, kind: RegionErrorKind): boolean {
    const trial = this.#trial(index);
    if (trial.errors.includes(kind)) return true;
    trial.errors = [...trial.errors, kind];
    return false;
  }

  /** The kinds of errors that a replica has returned, oldest first. */
  errorsOf(index: number): readonly RegionErrorKind[] {
    return this.#trial(index).errors;
  }

  attempts(index: number): number {
    return this.#trial(index).attempts;
  }

  /** Whether `index` is a replica other than the presumed leader, and the leader has not been tried. */
  leaderUntried(index: number): boolean {
    return index !== this.region.leader && this.attempts(this.region.leader) === 0;
  }

  /**
   * The busy threshold for the next attempt, in milliseconds. It is 0 if none was requested, once all stores exceed it,
   * and after `turnToLeader`.
   */
  get busyThresholdMs(): number {
    return this.#busyThresholdMs;
  }

  /** Whether this is the second consecutive busy response from the same leader. True at most once per selector. */
  isLeaderBusyAgain(index: number): boolean {
    if (!this.#countsAsLeader(index) || this.#probed || this.region.replicas.length < 2) return false;
    return this.#busyLeader === index && this.#busyCount >= 1;
  }

  /** Records a busy response. Returns what `isLeaderBusyAgain` returned before the call. */
  noteLeaderBusy(index: number): boolean {
    if (!this.#countsAsLeader(index)) return false;
    const isAgain = this.isLeaderBusyAgain(index);
    this.#busyCount = this.#busyLeader === index ? this.#busyCount + 1 : 1;
    this.#busyLeader = index;
    return isAgain;
  }

  /** @deprecated Pass `estimated` instead of the time. */
  canFastRetry(index: number, now: number): boolean;
  /**
   * Whether to retry without a backoff after a busy response from `index`. It is false if the request needs the leader
   * and the leader is still a candidate, because the retry would go straight back to it. `estimated` means that the
   * store reported an estimated wait. A request with a busy threshold then moves to another replica instead of waiting.
   */
  canFastRetry(index: number, estimated: boolean): boolean;
  canFastRetry(index: number, estimated: boolean | number): boolean {
    if (this.#strategy !== 'leader') return true;
    const { leader } = this.region;
    const busy =
      this.#trial(leader).has('busy') || (estimated === true && index === leader && this.#busyThresholdMs > 0);
    return busy || !this.#leads(leader);
  }

  flag(index: number, flag: TrialFlag): void {
    this.#trial(index).add(flag);
    if (flag === 'suspect') this.#probed = true;
  }

  /**
   * Follows a leader hint to `index`, whose store is reachable. The request continues as a leader request if it can.
   */
  adoptLeader(index: number): void {
    const trial = this.#trial(index);
    trial.remove('notLeader');
    trial.remove('suspect');
    if (trial.attempts >= leaderAttempts || trial.attemptedMs >= leaderAttemptedMs) {
      // Allow one more attempt. This terminates, because each replica that gives a hint is tried only once.
      trial.attempts = leaderAttempts - 1;
      trial.attemptedMs = 0;
    }
    if (this.#leads(index)) this.#strategy = 'leader';
  }

  /**
   * Sends the next attempt to the leader, whatever the request's preference. With `survive`, it does so once even if
   * the region has been invalidated.
   */
  turnToLeader(survive: boolean): void {
    this.#strategy = 'leader';
    this.#busyThresholdMs = 0;
    this.#surviveInvalidation = survive;
  }

  /** @deprecated Use `turnToLeader`. */
  restrictToLeader(survive: boolean): void {
    this.turnToLeader(survive);
  }

  owe(storeId: bigint, pending: PendingBackoff): void {
    this.#pendingBackoffs.owe(storeId, pending);
  }

  /** Removes and returns the deferred backoff of a store. */
  takePending(storeId: bigint): PendingBackoff | undefined {
    return this.#pendingBackoffs.take(storeId);
  }

  /** Removes and returns the largest deferred backoff, which is due when no candidate is left. */
  takeLargestPending(base: BackoffBase): PendingBackoff | undefined {
    return this.#pendingBackoffs.takeLargest(base);
  }

  /**
   * Whether running out of candidates means that the cached region is stale. It is false if a replica was ruled out
   * because it exceeded the caller's short timeout.
   */
  get exhaustionInvalidates(): boolean {
    return !this.#trials.some((trial) => trial.has('deadline'));
  }

  /** Whether the leader's store is unreachable and no other store could forward requests to it. */
  get proxiesFailed(): boolean {
    return this.#proxiesFailed;
  }

  get #isStale(): boolean {
    return this.#options.staleRead === true && this.#options.read;
  }

  #trial(index: number): Trial {
    return this.#trials[index] ?? new Trial();
  }

  #countsAsLeader(index: number): boolean {
    const { leaderOnly } = this.#options;
    return index === this.region.leader && this.#strategy === 'leader' && leaderOnly !== true && !this.#isStale;
  }

  #nextForLeader(now: number): Target | undefined {
    const { leader, replicas } = this.region;
    const replica = replicas[leader];
    if (replica === undefined) return undefined;
    const trial = this.#trial(leader);
    if (this.#options.forwarding === true) {
      if (replica.store.liveness === 'unreachable' && !trial.has('notLeader')) return this.#throughProxy(replica);
      this.region.proxy = undefined;
    }
    if (this.#leads(leader) && !trial.has('suspect')) {
      return this.#idleReplica(now) ?? { index: leader, replica, replicaRead: false };
    }
    const probe = this.#best({ replicaRead: 'leader', preferences: noPreferences });
    // The attempt on a follower is not a replica read, so the follower responds with a leader hint. The exception is a
    // read for which the leader exceeded the caller's short timeout: any replica may then serve it.
    if (probe !== undefined) return { ...probe, replicaRead: this.#options.read && trial.has('deadline') };
    // No other replica can confirm whether the busy leader still leads, so retry it instead of dropping the region.
    if (!trial.remove('suspect') || !this.#leads(leader)) return undefined;
    return { index: leader, replica, replicaRead: false };
  }

  #nextAmongReplicas(): Target | undefined {
    const { leader, replicas } = this.region;
    const replica = replicas[leader];
    const trial = this.#trial(leader);
    const stale = this.#isStale;
    if (stale && this.#attempts === 1 && trial.attempts === 0 && replica !== undefined && this.#leads(leader)) {
      return { index: leader, replica, replicaRead: false };
    }
    const best = this.#best({ replicaRead: this.#strategy, preferences: this.#options });
    if (best === undefined) return undefined;
    // A replica read needs a responsive leader for its read index. Without one, only a stale read can succeed.
    const leaderResponds = trial.attempts > 0 && !trial.has('deadline') && !trial.has('busy') && !this.#lacksLeader;
    // From TiKV 7.5 a leader serves a stale read above its safe timestamp without raising max_ts, so a delayed one-phase
    // or async commit could land below the snapshot. The leader gets an ordinary read.
    const mayLead = best.index === leader && !trial.has('notLeader');
    if (stale && !leaderResponds && !mayLead) return { ...best, replicaRead: false, staleRead: true };
    return { ...best, replicaRead: this.#options.read && best.index !== leader };
  }

  /** The presumed leader has stepped down, and no replica has reported that its data is too old for this stale read. */
  get #lacksLeader(): boolean {
    if (!this.#isStale || !this.#trial(this.region.leader).has('notLeader')) return false;
    return !this.#trials.some((trial) => trial.has('dataNotReady'));
  }

  /** If the leader's estimated wait exceeds the busy threshold, picks a replica whose wait does not. */
  #idleReplica(now: number): Target | undefined {
    const threshold = this.#busyThresholdMs;
    const { leader, replicas } = this.region;
    const isBusy = (replica: Replica, index: number): boolean =>
      replica.store.estimatedWaitMs(now) > threshold || this.#trial(index).has('busy');
    if (threshold === 0 || replicas[leader] === undefined || !isBusy(replicas[leader], leader)) return undefined;
    const idle = this.#best({
      replicaRead: 'leader',
      preferences: noPreferences,
      accept: (replica, index) => index !== leader && !isBusy(replica, index),
    });
    if (idle !== undefined) return { ...idle, replicaRead: true };
    // All replicas are busy, so use the leader, without a threshold that would make it reject the read again.
    this.#busyThresholdMs = 0;
    return undefined;
  }

  /** Picks a reachable store to forward the request, preferring the one that did so last. */
  #throughProxy(replica: Replica): Target | undefined {
    const { leader, replicas, proxy: known } = this.region;
    const serves = (one: Replica): boolean =>
      one !== replica &&
      this.#trial(replicas.indexOf(one)).attempts === 0 &&
      one.store.liveness === 'reachable' &&
      !isEpochStale(one);
    const proxy = known !== undefined && serves(known) ? known : replicas.find(serves);
    if (proxy !== undefined) return { index: leader, replica, replicaRead: false, proxy };
    this.#proxiesFailed = true;
    return undefined;
  }

  #best({ replicaRead, preferences, accept }: Criteria): Choice | undefined {
    let best: Choice | undefined;
    let bestScore = -1;
    let ties = 0;
    const tryLeader = replicaRead === 'mixed' || replicaRead === 'preferLeader';
    for (const [index, replica] of this.region.replicas.entries()) {
      if (!this.#isCandidate(replica, index, replicaRead) || accept?.(replica, index) === false) continue;
      const facts = { isLeader: index === this.region.leader, attempts: this.attempts(index), replicaRead, tryLeader };
      const total = scoreReplica(replica, facts, preferences);
      ties = total === bestScore ? ties + 1 : 1;
      if (total > bestScore || (total === bestScore && this.#random.next() * ties < 1)) {
        bestScore = total;
        best = { index, replica };
      }
    }
    return best;
  }

  /**
   * Whether a replica has attempts left, and its store is not known to be down and has not failed since the region was
   * cached.
   */
  #isCandidate(replica: Replica, index: number, replicaRead: ReplicaRead): boolean {
    const { store } = replica;
    const isLeader = index === this.region.leader;
    if (isEpochStale(replica)) {
      // The failed store has recovered or hosts the leader, so the region should be reloaded soon.
      if (isLeader || (store.liveness === 'reachable' && store.state === 'resolved')) {
        this.region.flags.delayedReload = true;
      }
      return false;
    }
    if (store.liveness === 'unreachable' || store.state === 'tombstone') return false;
    if (!isLeader && (replica.peer.isWitness || this.#options.leaderOnly === true)) return false;
    if (!isLeader && replicaRead === 'preferLeader' && store.slow) return false;
    const trial = this.#trial(index);
    // A follower whose data was not ready can still serve a replica read. A former leader can still serve a stale read.
    const hasSecondAttempt = isLeader ? this.#lacksLeader : trial.has('dataNotReady');
    return trial.attempts < (hasSecondAttempt ? 2 : 1);
  }

  /** Whether this replica can be tried as the leader. Its store must be known to be reachable. */
  #leads(index: number): boolean {
    const replica = this.region.replicas[index];
    if (replica === undefined || replica.store.liveness !== 'reachable' || isEpochStale(replica)) return false;
    if (replica.store.state === 'tombstone') return false;
    const trial = this.#trial(index);
    if (trial.attempts >= leaderAttempts || trial.attemptedMs >= leaderAttemptedMs) return false;
    return !trial.has('deadline') && !trial.has('notLeader');
  }
}

const noPreferences: SelectOptions = { read: true };
