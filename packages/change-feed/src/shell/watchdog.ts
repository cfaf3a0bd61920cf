import type { Timer } from '@tikv-client/runtime';
import type { FeedDeps, FeedLocks } from '../api/feed-deps.js';
import { toBytes } from '../core/stored-change.js';
import { LockSweeper } from './lock-sweeper.js';
import type { StoreStream, Subscription } from './store-stream.js';

export interface Watched {
  streams(): Iterable<StoreStream>;
  onSilence(stream: StoreStream, error: Error): void;
}

const tickMs = 1000;
/**
 * A stream is reopened if one of its regions sends no resolved timestamp for this long. A store normally reports every
 * region once a second, even if the resolved timestamp has not advanced.
 */
const maxSilenceMs = 20_000;
/**
 * A stream is reopened if none of its incremental scans makes progress for this long. The limit is high because a scan
 * can queue behind other subscribers' scans, and restarting it would move it to the back of the queue.
 */
const maxScanSilenceMs = 300_000;
const lookupTimeoutMs = 10_000;

/**
 * Finds a feed's streams that have gone silent, and passes the other streams to `LockSweeper`, which clears locks that
 * hold the feed back.
 */
export class Watchdog {
  readonly #deps: FeedDeps;
  readonly #signal: AbortSignal;
  readonly #watched: Watched;
  /** When PD was last queried about a stream's silent scan. */
  readonly #queriedAt = new WeakMap<StoreStream, number>();
  readonly #sweeper: LockSweeper | undefined;
  #timer: Timer;
  #tickedAt: number;
  /** When the event loop last resumed after being blocked. Silence before this time is not counted. */
  #awakeSince = -Infinity;

  constructor(deps: FeedDeps, signal: AbortSignal, watched: Watched, locks: FeedLocks | undefined) {
    this.#deps = deps;
    this.#signal = signal;
    this.#watched = watched;
    this.#sweeper = locks && new LockSweeper(deps, signal, locks, (stream, error) => watched.onSilence(stream, error));
    this.#tickedAt = deps.clock.monotonic();
    this.#timer = deps.clock.setTimer(tickMs, () => this.#tick());
    signal.addEventListener('abort', () => this.#timer.cancel(), { once: true });
  }

  #tick(): void {
    const { clock } = this.#deps;
    const now = clock.monotonic();
    this.#timer = clock.setTimer(tickMs, () => this.#tick());
    // After the event loop was blocked, unread messages may be waiting, so the time until now does not count as
    // silence.
    if (now - this.#tickedAt > maxSilenceMs / 2) this.#awakeSince = now;
    this.#tickedAt = now;
    const streaming = new Map<StoreStream, Subscription[]>();
    for (const stream of this.#watched.streams()) {
      const live = [...stream.subscriptions.values()].filter(({ registration }) => registration.matcher.isInitialized);
      const silence = this.#silenceOf(stream, live, now);
      if (silence !== undefined) this.#watched.onSilence(stream, new Error(silence));
      else streaming.set(stream, live);
    }
    for (const stream of streaming.keys()) void this.#checkLeader(stream, now);
    void this.#sweeper?.sweep(streaming);
  }

  /**
   * Checks whether the region of a stalled scan has a new leader. A hung store can still respond to pings, but it loses
   * its region leaderships, whereas a store with a long scan queue keeps them.
   */
  async #checkLeader(stream: StoreStream, now: number): Promise<void> {
    const scan = stream.oldestScan;
    const since = Math.max(stream.scanProgressAt, this.#awakeSince, this.#queriedAt.get(stream) ?? -Infinity);
    if (scan === undefined || now - since < maxSilenceMs) return;
    this.#queriedAt.set(stream, now);
    const { cache, logger } = this.#deps;
    const limits = { deadline: now + lookupTimeoutMs, signal: this.#signal };
    try {
      const start = toBytes(scan.registration.part.start);
      // An earlier check has replaced the scan's own entry in the cache.
      cache.invalidate(cache.tryLocate(start) ?? scan.region, 'other');
      const leader = (await cache.locateForScan(start, limits)).leaderReplica?.store;
      if (leader === undefined || leader.id === stream.store.id || stream.isClosed || stream.oldestScan !== scan)
        return;
      const message = `the scan of region ${scan.region.id} is silent, and its leader has moved to store ${leader.id}`;
      this.#watched.onSilence(stream, new Error(message));
    } catch (error) {
      if (!this.#signal.aborted) logger.warn('change feed could not query PD', { error });
    }
  }

  #silenceOf(stream: StoreStream, live: readonly Subscription[], now: number): string | undefined {
    const since = (at: number): number => now - Math.max(at, this.#awakeSince);
    if (stream.isScanning && since(stream.scanProgressAt) >= maxScanSilenceMs) {
      return `no scan has made progress for ${maxScanSilenceMs} ms`;
    }
    const silent = live.find(({ receivedAt }) => since(receivedAt) >= maxSilenceMs);
    return silent && `region ${silent.region.id} has sent no resolved timestamp for ${maxSilenceMs} ms`;
  }
}
