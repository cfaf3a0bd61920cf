import { ThrottledError } from '@tikv-client/errors';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { CommandMeter } from './command-meters.js';
import type { GroupAccount } from './group-account.js';
import { LockHolders } from './lock-holders.js';
import { unitsOf } from './request-cost.js';
import type { Consumption } from './request-cost.js';
import { WaitQueue } from './wait-queue.js';
import type { Waiter } from './wait-queue.js';

/**
 * New work (a first attempt whose transaction, if any, holds no locks) is rejected if it is expected to wait longer
 * than this, ms (pd/client: LTBMaxWaitDuration).
 */
const maxExpectedWaitMs = 30_000;
/** How long PD may take to grant what a request lacks, ms (pd/client: LTBTokenRPCMaxDelay). */
const grantDelayMs = 1000;
/** How often the queue is checked for requests to reject, ms. */
const reviewIntervalMs = 250;

/** One request's claim on the request units of a resource group. */
export interface Claim extends Waiter {
  readonly cost: Consumption;
  readonly role: CommandMeter['role'];
  readonly isRetry: boolean;
  /** Monotonic time at which it was made. */
  readonly since: number;
  /** Called once its units have been charged. */
  grant(): void;
  deny(error: Error): void;
}

/**
 * Limits the requests of one resource group to its rate. A waiting request is charged its units only when it is
 * granted, so a request that is withdrawn delays no other request.
 */
export class GroupLimiter {
  /** How long the granted requests have waited in total, ms. */
  waitedMs = 0;
  readonly #account: GroupAccount;
  readonly #clock: Clock;
  readonly #requestTokens: () => void;
  readonly #queue = new WaitQueue<Claim>();
  readonly #holders = new LockHolders();
  #timer: Timer | undefined;
  #reviewedAt = -Infinity;
  /** Claims that were made up to this time have already been checked by `#review`, and are not rejected later. */
  #checkedUntil = -Infinity;

  /** @param requestTokens Called when the account is due to contact PD. */
  constructor(account: GroupAccount, clock: Clock, requestTokens: () => void) {
    this.#account = account;
    this.#clock = clock;
    this.#requestTokens = requestTokens;
  }

  get isIdle(): boolean {
    return this.#queue.size === 0;
  }

  /** Grants or denies the claim, synchronously if it need not wait. */
  submit(claim: Claim): void {
    const now = this.#clock.monotonic();
    const account = this.#account;
    // Requests that finish a transaction may overdraw the account. The waiting requests then wait until the debt is
    // paid off.
    if (claim.role === 'finishes' || (this.isIdle && account.waitMs(claim.units, now) === 0)) this.#grant(claim, now);
    else {
      const hasStarted = claim.isRetry || (claim.startTs !== undefined && this.#holders.has(claim.startTs));
      if (this.#queue.add(claim, hasStarted ? 'started' : 'new')) this.serve();
      else claim.deny(this.#throttled(claim));
    }
    if (account.isDue(now)) this.#requestTokens();
  }

  /** Removes a claim that is still waiting. */
  withdraw(claim: Claim): void {
    if (this.#queue.remove(claim)) this.serve();
  }

  /** Returns the units of a granted claim whose request was not sent. */
  refund(claim: Claim): void {
    this.#account.refund(claim.cost, this.#clock.monotonic());
    this.serve();
  }

  /** Grants what the account can pay for. Call it whenever the account has gained tokens. */
  serve(): void {
    const now = this.#clock.monotonic();
    const queue = this.#queue;
    if (now - this.#reviewedAt >= reviewIntervalMs) this.#review(now);
    this.#timer?.cancel();
    this.#timer = undefined;
    for (let claim = queue.next; claim !== undefined; claim = queue.next) {
      const waitMs = this.#account.waitMs(claim.units, now);
      if (waitMs > 0) {
        this.#timer = this.#clock.setTimer(Math.ceil(Math.min(waitMs, reviewIntervalMs)), () => this.serve());
        break;
      }
      queue.serve(claim);
      this.#grant(claim, now);
    }
    this.#account.waitingUnits = queue.units;
  }

  /** Denies every waiting claim. */
  close(error: Error): void {
    this.#timer?.cancel();
    for (let claim = this.#queue.next; claim !== undefined; claim = this.#queue.next) {
      this.#queue.remove(claim);
      claim.deny(error);
    }
  }

  #grant(claim: Claim, now: number): void {
    this.#account.charge(claim.cost, now);
    this.waitedMs += now - claim.since;
    if (claim.role !== 'other' && claim.startTs !== undefined) {
      this.#holders.add(claim.startTs);
      this.#queue.promote(claim.startTs);
    }
    claim.grant();
  }

  /** Rejects new work whose expected wait is too long. Each claim is checked once, after PD has had time to respond. */
  #review(now: number): void {
    const checkedUntil = this.#checkedUntil;
    const dueUntil = now - grantDelayMs;
    this.#reviewedAt = now;
    const queue = this.#queue;
    const account = this.#account;
    if (account.waitMs(queue.units, now) <= maxExpectedWaitMs) {
      this.#checkedUntil = dueUntil;
      return;
    }
    const fresh = queue.waiters('new');
    const started = queue.waiters('started');
    // While PD has not responded, assume the group's full rate instead of rejecting requests.
    if ([...started, ...fresh].some(({ since }) => since <= dueUntil)) account.useFallbackRate(now);
    // If PD granted the last request in full, it may have more. Postpone the check until its next response.
    if (account.needsMore(now)) return;
    this.#checkedUntil = dueUntil;
    let ahead = started.reduce((sum, { units }) => sum + units, 0);
    for (const claim of fresh) {
      const isDue = claim.since > checkedUntil && claim.since <= dueUntil;
      if (isDue && account.waitMs(ahead + claim.units, now) > maxExpectedWaitMs) {
        queue.remove(claim);
        claim.deny(this.#throttled(claim));
      } else ahead += claim.units;
    }
  }

  #throttled({ cost }: Claim): ThrottledError {
    return new ThrottledError(this.#account.settings.name, unitsOf(cost));
  }
}
