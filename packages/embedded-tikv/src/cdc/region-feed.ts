import type { WriteBatch } from '@tikv-client/engine';
import type { cdcpb, errorpb } from '@tikv-client/kvproto';
import { resolvedTsOf } from '@tikv-client/percolator/internal';
import type { RegionObserver } from '../region/region-observer.js';
import type { RegionPeer } from '../region/region-peer.js';
import type { StoreOptions } from '../store/store.js';
import { feedErrors } from './feed-errors.js';
import { liveRows } from './live-rows.js';
import type { Registration } from './registration.js';
import { TrackedLocks } from './tracked-locks.js';

export interface RegionFeedHost {
  /** The region's last registration has ended. */
  readonly onIdle: () => void;
  /** A write has been applied that would end a real store's process. */
  readonly onPanic: (cause: string) => void;
}

/**
 * The registrations (CDC subscriptions) of one region on its leader. It observes the leader's writes while at least one
 * registration exists.
 */
export class RegionFeed implements RegionObserver {
  readonly #peer: RegionPeer;
  readonly #options: Pick<StoreOptions, 'mode' | 'release'>;
  readonly #host: RegionFeedHost;
  readonly #registrations = new Set<Registration>();
  readonly #tracked = new TrackedLocks();

  constructor(peer: RegionPeer, options: Pick<StoreOptions, 'mode' | 'release'>, host: RegionFeedHost) {
    this.#peer = peer;
    this.#options = options;
    this.#host = host;
    try {
      if (options.release.feedIgnoresLockDeletions) this.#tracked.load(peer.data);
    } catch {
      // The lock column family holds raw data, which cannot be decoded. The incremental scan will hit the same data and
      // end the registration.
    }
  }

  add(registration: Registration): void {
    this.#peer.observer = this;
    this.#registrations.add(registration);
    registration.onEnd(() => {
      this.#registrations.delete(registration);
      if (this.#registrations.size > 0) return;
      if (this.#peer.observer === this) this.#peer.observer = undefined;
      this.#host.onIdle();
    });
  }

  applying(batch: WriteBatch, index: number): void {
    const { mode, release } = this.#options;
    const { data, region } = this.#peer;
    const live = liveRows(data, batch, mode, release);
    if (live.kind === 'panic') return this.#host.onPanic(live.cause);
    if (live.kind === 'undecodable') return this.#endAll(feedErrors.regionNotFound(region.id));
    if (release.feedIgnoresLockDeletions) this.#tracked.apply(live.rows);
    for (const registration of this.#registrations) {
      if (registration.isRaw !== live.isRaw) continue;
      const rows = live.rows.filter((row) => registration.filter.passesLive(row));
      if (rows.length === 0 || registration.outbox.offer(registration.rowsEvent(rows, live.isRaw ? index : 0)))
        continue;
      // If one slow consumer exhausts the quota, all registrations of the region end.
      return this.#endAll(
        release.reportsCongestion ? feedErrors.congested(region.id) : feedErrors.regionNotFound(region.id),
      );
    }
  }

  interrupted(cause: errorpb.Error): void {
    this.#endAll(feedErrors.ofRegion(this.#peer.region.id, cause));
  }

  /**
   * Raises the resolved timestamp of each registration that has finished its incremental scan to `bound`, or to the
   * start timestamp of the oldest lock if that is lower.
   *
   * @returns Those registrations, so that the caller sends their timestamps. Empty unless a quorum confirms the leader.
   */
  advance(bound: bigint): Registration[] {
    if (this.#peer.readIndex() === undefined) return [];
    const initialized = [...this.#registrations].filter(({ isInitialized }) => isInitialized);
    for (const registration of initialized) {
      const range = this.#options.release.resolvesFeedByRange ? registration.filter.range : {};
      const ts = resolvedTsOf(this.#peer.data, range, this.#tracked.resolvedTs(range, bound));
      if (ts > registration.resolvedTs) registration.resolvedTs = ts;
    }
    return initialized;
  }

  #endAll(error: cdcpb.Error): void {
    for (const registration of this.#registrations) registration.end(error);
  }
}
