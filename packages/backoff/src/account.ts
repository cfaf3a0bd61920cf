import type { FailedAttempt } from '@tikv-client/errors';
import type { BackoffKind } from './kinds.js';

/** The number of failed attempts that are kept for the final error. */
const rememberedAttempts = 3;

/** A backoffer's sleep totals by kind, and its recent failures. It has no clock and does no I/O. */
export class BackoffAccount {
  /** The total sleep, in milliseconds. */
  totalMs = 0;
  /** The part of `totalMs` that is excluded from the budget. */
  excludedMs = 0;
  /** The number of failures so far. Only the last `rememberedAttempts` are kept. */
  recorded = 0;
  /** Kinds by name, in the order of first use. */
  readonly kinds = new Map<string, BackoffKind>();
  #sleptMs = new Map<string, number>();
  #times = new Map<string, number>();
  #excludedKinds = new Set<string>();
  #ring: FailedAttempt[] = [];

  /** Whether a budget of `maxSleepMs` forbids another sleep of `kind`. A budget of 0 or less is unlimited. */
  isSpent(kind: BackoffKind, maxSleepMs: number): boolean {
    if (maxSleepMs <= 0) return false;
    if (this.totalMs - this.excludedMs >= maxSleepMs) return true;
    const { excludedUpToMs } = kind;
    return excludedUpToMs !== undefined && this.excludedMs >= excludedUpToMs && this.excludedMs >= maxSleepMs;
  }

  /** Records a failure, before its sleep. */
  record(kind: BackoffKind, reason: Error, time: number): void {
    this.#ring[this.recorded % rememberedAttempts] = { kind: kind.name, reason, time };
    this.recorded += 1;
    if (!this.kinds.has(kind.name)) this.kinds.set(kind.name, kind);
  }

  /** Records a completed sleep. */
  charge(kind: BackoffKind, ms: number): void {
    this.totalMs += ms;
    if (kind.excludedUpToMs !== undefined) {
      this.excludedMs += ms;
      this.#excludedKinds.add(kind.name);
    }
    this.#sleptMs.set(kind.name, (this.#sleptMs.get(kind.name) ?? 0) + ms);
    this.#times.set(kind.name, (this.#times.get(kind.name) ?? 0) + 1);
  }

  /**
   * Returns the kind with the longest total sleep, ignoring kinds that are excluded from the budget. Returns
   * `undefined` if there was no such sleep, or if that kind was used only by a fork whose totals were copied with
   * `take`.
   */
  longest(): BackoffKind | undefined {
    let name = '';
    let longestMs = 0;
    for (const [candidate, ms] of this.#sleptMs) {
      if (ms <= longestMs || this.#excludedKinds.has(candidate)) continue;
      name = candidate;
      longestMs = ms;
    }
    return this.kinds.get(name);
  }

  /** The remembered failures, oldest first. */
  attempts(): FailedAttempt[] {
    const oldest = this.recorded % rememberedAttempts;
    return this.recorded <= rememberedAttempts
      ? [...this.#ring]
      : [...this.#ring.slice(oldest), ...this.#ring.slice(0, oldest)];
  }

  /** Milliseconds slept per kind name. */
  sleptMs(): Record<string, number> {
    return Object.fromEntries(this.#sleptMs);
  }

  /** Sleeps per kind name. */
  times(): Record<string, number> {
    return Object.fromEntries(this.#times);
  }

  /** Resets the totals that count against the budget, and keeps the history. */
  reset(): void {
    this.totalMs = 0;
    this.excludedMs = 0;
  }

  copy(): BackoffAccount {
    const copy = new BackoffAccount();
    copy.take(this);
    for (const [name, kind] of this.kinds) copy.kinds.set(name, kind);
    return copy;
  }

  /** Copies another account's totals and failures, but not its list of kinds. */
  take(other: BackoffAccount): void {
    this.totalMs = other.totalMs;
    this.excludedMs = other.excludedMs;
    this.recorded = other.recorded;
    this.#ring = [...other.#ring];
    this.#sleptMs = new Map(other.#sleptMs);
    this.#times = new Map(other.#times);
    this.#excludedKinds = new Set(other.#excludedKinds);
  }
}
