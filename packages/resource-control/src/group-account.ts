import { addTo, increase, nothingUsed, unitsOf } from './request-cost.js';
import type { Consumption } from './request-cost.js';
import { TokenBucket } from './token-bucket.js';

/** The settings of a resource group, as stored in PD. */
export interface GroupSettings {
  readonly name: string;
  readonly unitsPerSecond: number;
  readonly burstable?: 'no' | 'moderated' | 'unlimited' | undefined;
  readonly priority?: number | undefined;
  readonly backgroundJobs?: readonly string[] | undefined;
}

/** Request units granted to this client, either immediately or spread over `overMs`. */
export interface Grant {
  readonly units: number;
  readonly overMs: number;
  readonly isLimited: boolean;
}

/** Interval between token requests, unless the tokens run out earlier (pd/client: defaultTargetPeriod). */
export const periodMs = 5000;
/** Interval between reports of a client with little consumption. */
const quietPeriodMs = 4 * periodMs;
/** Unreported consumption of this many units is reported after `periodMs` instead. */
const reportThresholdUnits = 100;
/** A grant that is spread over time is renewed this long before it ends. */
const trickleReserveMs = 1250;
/** More tokens are requested when only this fraction of the last grant is left. */
const lowShare = 0.1;
/** Before the first grant, more tokens are requested when only this fraction of the initial tokens is left. */
const lowShareAtFirst = 0.8;
/** Factor by which a request exceeds the average consumption. */
const ahead = 1.1;
/** Weight of the previous value in the moving average. */
const memory = 0.5;
/** Differences of up to this many units are floating-point error. */
const roundingUnits = 1e-6;

/**
 * Tracks one client's consumption and tokens in one resource group, and decides when to request more from PD. One token
 * pays for one request unit. It does no I/O.
 */
export class GroupAccount {
  settings: GroupSettings;
  /** Total cost of the requests that are waiting for tokens. */
  waitingUnits = 0;
  readonly #bucket: TokenBucket;
  readonly #used = nothingUsed();
  readonly #reported = nothingUsed();
  /** The consumption reported by the token request in flight. */
  #reporting: Consumption | undefined;
  /** Whether the group is rate-limited. It comes from the group's settings at first, and then from PD's last grant. */
  #isLimited: boolean;
  #isGranted = false;
  #trickles = false;
  /** More tokens are requested below this balance. */
  #low: number;
  /** When the grant that is spread over time ends. */
  #endsAt = Infinity;
  #requestedAt = -Infinity;
  #requestedUnits = 0;
  /** Whether PD granted the last token request in full, which means that it may have more tokens. */
  #wasGrantedInFull = false;
  /** The rate at which the tokens of PD's last grant become available. */
  #grantedPerMs = 0;
  #perSecond = 0;
  #countedAt: number;
  #counted = 0;

  constructor(settings: GroupSettings, now: number) {
    this.settings = settings;
    this.#isLimited = settings.burstable !== 'unlimited';
    this.#bucket = new TokenBucket(settings.unitsPerSecond, now);
    this.#low = Math.max(settings.unitsPerSecond * lowShareAtFirst, 1);
    this.#countedAt = now;
  }

  /** Whether tokens arrive more slowly than they are needed. */
  get isThrottled(): boolean {
    return this.#isLimited && this.#trickles;
  }

  get used(): Consumption {
    return this.#used;
  }

  /** How long until the account has `units`, ms. */
  waitMs(units: number, now: number): number {
    return this.#isLimited ? this.#bucket.waitMs(units, now) : 0;
  }

  /** Takes `cost`, whether or not the account has it. Later requests wait for a debt to be paid off. */
  charge(cost: Consumption, now: number): void {
    addTo(this.#used, cost);
    if (this.#isLimited) this.#bucket.take(unitsOf(cost), now);
  }

  /** Reverts the charge for a request that was not sent. */
  refund(cost: Consumption, now: number): void {
    addTo(this.#used, cost, -1);
    if (this.#isLimited) this.#bucket.take(-unitsOf(cost), now);
  }

  /** Whether the waiting requests need more than was granted, and PD may have more. */
  needsMore(now: number): boolean {
    if (!this.#isLimited || !this.#wasGrantedInFull || this.waitingUnits === 0) return false;
    return this.waitingUnits - this.#bucket.available(now) - this.#outstanding(now) > roundingUnits;
  }

  /** Whether it is time to report the consumption and request more tokens. */
  isDue(now: number): boolean {
    if (this.#reporting !== undefined) return false;
    if (!this.#isGranted || this.needsMore(now) || this.#isShort(now)) return true;
    const sinceMs = now - this.#requestedAt;
    if (sinceMs >= quietPeriodMs) return true;
    return sinceMs >= periodMs && unitsOf(this.#used) - unitsOf(this.#reported) >= reportThresholdUnits;
  }

  /** Starts a token request, and returns its contents. `onGrant` or `onRequestFailed` must follow. */
  startRequest(now: number): { readonly units: number; readonly used: Consumption } {
    this.#count(now);
    const used = increase(this.#reported, this.#used);
    this.#reporting = used;
    this.#requestedAt = now;
    const needed = (this.#perSecond * periodMs * ahead) / 1000 + this.waitingUnits - this.#bucket.available(now);
    this.#requestedUnits = Math.max(0, needed);
    return { units: this.#requestedUnits, used };
  }

  /** Applies PD's response. Without a grant, the group no longer exists and the limit is lifted. */
  onGrant(grant: Grant | undefined, now: number): void {
    if (this.#reporting !== undefined) addTo(this.#reported, this.#reporting);
    this.#reporting = undefined;
    this.#isGranted = true;
    this.#isLimited = grant?.isLimited ?? false;
    const { units: granted, overMs } = grant ?? { units: 0, overMs: 0 };
    this.#wasGrantedInFull = granted >= this.#requestedUnits - roundingUnits;
    // Keep the part of the previous grant that has not become available yet, because PD has already charged the group
    // for it.
    const units = granted + this.#outstanding(now);
    this.#trickles = overMs > 0;
    this.#endsAt = this.#trickles ? now + overMs : Infinity;
    this.#grantedPerMs = this.#trickles ? units / overMs : 0;
    this.#bucket.fill({ tokens: this.#trickles ? 0 : units, tokensPerMs: this.#grantedPerMs }, now);
    const enough = Math.min(this.#bucket.available(now), (this.#perSecond * periodMs) / 1000);
    this.#low = enough * lowShare;
  }

  /** Handles a failed token request. Until PD responds again, this client uses the group's full rate. */
  onRequestFailed(now: number): void {
    this.#reporting = undefined;
    this.#useOwnRate(now);
  }

  /**
   * Uses the group's full rate until the pending token request gets a response. Returns `false` if none is pending, or
   * if tokens are still arriving.
   */
  useFallbackRate(now: number): boolean {
    if (this.#reporting === undefined || this.#trickles) return false;
    this.#useOwnRate(now);
    return true;
  }

  /** The part of PD's last grant that has not become available yet. */
  #outstanding(now: number): number {
    return this.#trickles ? this.#grantedPerMs * Math.max(0, this.#endsAt - now) : 0;
  }

  #useOwnRate(now: number): void {
    this.#wasGrantedInFull = false;
    this.#grantedPerMs = 0;
    this.#trickles = true;
    this.#endsAt = now + periodMs;
    this.#bucket.fill({ tokens: 0, tokensPerMs: this.settings.unitsPerSecond / 1000 }, now);
  }

  #isShort(now: number): boolean {
    if (!this.#isLimited) return false;
    if (this.#trickles) return now >= this.#endsAt - trickleReserveMs;
    return this.#bucket.available(now) < Math.max(this.#low, this.waitingUnits);
  }

  /** Updates the average consumption. Intervals under a second are too noisy, and are skipped. */
  #count(now: number): void {
    const seconds = (now - this.#countedAt) / 1000;
    if (seconds < 1 && this.#isGranted) return;
    const units = unitsOf(this.#used);
    const rate = (units - this.#counted) / Math.max(1, seconds);
    this.#perSecond = this.#isGranted ? memory * this.#perSecond + (1 - memory) * rate : rate;
    this.#counted = units;
    this.#countedAt = now;
  }
}
