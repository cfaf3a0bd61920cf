import type { Permit, RpcCall } from '@tikv-client/region-request';
import { meterOf } from './command-meters.js';
import type { Claim, GroupLimiter } from './group-limiter.js';
import { unitsOf } from './request-cost.js';
import type { Consumption } from './request-cost.js';

/** The request units that one attempt is charged before it is sent. */
export class Payment implements Permit {
  granted: Promise<void> | undefined;
  #state: 'pending' | 'free' | 'paid' | 'void' = 'pending';
  #submitted: { readonly limiter: GroupLimiter; readonly claim: Claim } | undefined;
  #resolve: (() => void) | undefined;
  #reject: ((error: unknown) => void) | undefined;

  /**
   * The amount charged to the group. Undefined while the attempt waits, after a cancellation, and if the attempt is not
   * metered.
   */
  get paid(): Consumption | undefined {
    return this.#state === 'paid' ? this.#submitted?.claim.cost : undefined;
  }

  /** Claims `cost` from the group, unless the payment was cancelled. */
  submit(limiter: GroupLimiter, { command, request, attempt }: RpcCall, cost: Consumption, now: number): void {
    if (this.#state !== 'pending') return;
    const { role, startTs } = meterOf(command);
    const claim: Claim = {
      cost,
      units: unitsOf(cost),
      role,
      startTs: startTs?.(request),
      isRetry: attempt > 1,
      since: now,
      grant: () => {
        this.#state = 'paid';
        this.#resolve?.();
      },
      deny: (error) => this.deny(error),
    };
    this.#submitted = { limiter, claim };
    limiter.submit(claim);
  }

  /** Makes the attempt wait if the payment is still pending. */
  hold(): void {
    if (this.#state !== 'pending') return;
    this.granted ??= new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** Lets the attempt proceed without a charge. */
  waive(): void {
    if (this.#state === 'pending') this.#state = 'free';
    this.#resolve?.();
  }

  deny(error: unknown): void {
    if (this.#state !== 'pending') return;
    this.hold();
    this.#state = 'void';
    this.#reject?.(error);
  }

  cancel(): void {
    const state = this.#state;
    this.#state = 'void';
    if (this.#submitted === undefined) return;
    const { limiter, claim } = this.#submitted;
    if (state === 'paid') limiter.refund(claim);
    else if (state === 'pending') limiter.withdraw(claim);
  }
}
