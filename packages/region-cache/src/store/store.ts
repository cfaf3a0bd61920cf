import type { metapb } from '@tikv-client/kvproto';
import { Patience } from './patience.js';
import { StoreHealth } from './store-health.js';

/**
 * The state of a store's address: `unresolved` before the first lookup in PD, `needCheck` if it must be looked up
 * again, and `tombstone` if PD reports that the store does not exist.
 */
export type StoreState = 'unresolved' | 'resolved' | 'needCheck' | 'tombstone';

/** Result of the last probe of a store. Only `reachable` makes a leader a candidate. */
export type Liveness = 'reachable' | 'unreachable' | 'unknown';

/** A store and its health as this client sees it. One object per store id; regions point at it. */
export class Store {
  readonly id: bigint;
  address = '';
  statusAddress = '';
  version = '';
  labels: readonly metapb.StoreLabel[] = [];
  state: StoreState = 'unresolved';
  liveness: Liveness = 'reachable';
  /** Incremented by each failure. A region that was cached before the failure is looked up again on its next use. */
  failEpoch = 0;
  readonly health = new StoreHealth();
  /** When PD last reported that the store does not exist. */
  buriedAt = -Infinity;
  /**
   * The send time of the most recent request that got a response. A timeout suggests a dead connection only if the
   * request that timed out was sent after this time.
   */
  answeredSentAt = -Infinity;
  readonly patience = new Patience();
  #estimatedWaitMs = 0;
  #estimatedAt = 0;

  constructor(id: bigint) {
    this.id = id;
  }

  /** Whether the store is slow, which lowers the score of its replicas. */
  get slow(): boolean {
    return this.health.isSlow;
  }

  /** @deprecated Use `health.markSlow()` or `health.reset()`. */
  set slow(isSlow: boolean) {
    if (isSlow) this.health.markSlow();
    else this.health.reset();
  }

  /** Updates the store from PD's metadata. Returns whether its address or labels changed. */
  resolve(meta: metapb.Store): boolean {
    const changed = this.address !== meta.address || !sameLabels(this.labels, meta.labels);
    if (this.state === 'tombstone') {
      // A removed store was not probed, so its recorded state is outdated.
      this.liveness = 'reachable';
      this.health.reset();
    }
    this.address = meta.address;
    this.statusAddress = meta.statusAddress;
    this.version = meta.version;
    this.labels = meta.labels;
    this.state = 'resolved';
    return changed;
  }

  /** Marks the store as a tombstone at the monotonic time `now`. Without `now`, PD is never queried for it again. */
  bury(now = Infinity): void {
    this.state = 'tombstone';
    this.buriedAt = now;
    this.failEpoch += 1;
  }

  markNeedCheck(): void {
    if (this.state === 'resolved') this.state = 'needCheck';
  }

  recordLoad(estimatedWaitMs: number, now: number): void {
    this.#estimatedWaitMs = estimatedWaitMs;
    this.#estimatedAt = now;
  }

  /** The remainder of the store's last estimated wait, in milliseconds. */
  estimatedWaitMs(now: number): number {
    return Math.max(0, this.#estimatedWaitMs - (now - this.#estimatedAt));
  }

  matchesLabels(wanted: readonly metapb.StoreLabel[]): boolean {
    return wanted.every(({ key, value }) => this.labels.some((label) => label.key === key && label.value === value));
  }
}

function sameLabels(a: readonly metapb.StoreLabel[], b: readonly metapb.StoreLabel[]): boolean {
  return a.length === b.length && a.every((label, i) => label.key === b[i]?.key && label.value === b[i]?.value);
}
