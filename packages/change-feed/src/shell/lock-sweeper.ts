import type { FeedDeps, FeedLocks } from '../api/feed-deps.js';
import { toBytes } from '../core/stored-change.js';
import type { StoreStream, Subscription } from './store-stream.js';

/**
 * A region counts as stalled once its resolved timestamp has not advanced for this long. It exceeds the 3 s TTL of a
 * small transaction's locks.
 */
const stalledMs = 4000;
/** How often the prewrites without a commit or rollback are checked in a region that is not stalled. */
const checkIntervalMs = 30_000;
/**
 * A region that is stalled for this long gets a warning if a lock or a failed request explains the stall. Otherwise its
 * stream is reopened.
 */
const stuckMs = 60_000;
const timeoutMs = 30_000;

/**
 * Unblocks a transactional feed's resolved timestamp. It resolves abandoned locks, and checks prewrites whose commit or
 * rollback the store never reports.
 *
 * A store derives CDC rows from the commit and rollback records that it writes. In two cases it removes a lock without
 * writing such a record: in a range deletion, and when it rolls back a secondary key that has another transaction's
 * commit at the lock's start timestamp. The second case is common with one-phase and async commit. Until the key is
 * prewritten again, the feed's `Matcher` keeps such a prewrite. From TiKV 8.5 on, the store's CDC service keeps the
 * lock too, and stops the region's resolved timestamp.
 */
export class LockSweeper {
  readonly #deps: FeedDeps;
  readonly #signal: AbortSignal;
  readonly #locks: FeedLocks;
  readonly #reopen: (stream: StoreStream, error: Error) => void;
  /**
   * When a sweep last found a possible cause of a stall: a lock, or a failed request. Stores report one resolved
   * timestamp for a group of regions, so a cause in any region can explain a stall in the others.
   */
  #explainedAt = -Infinity;
  #isRunning = false;

  constructor(
    deps: FeedDeps,
    signal: AbortSignal,
    locks: FeedLocks,
    reopen: (stream: StoreStream, error: Error) => void,
  ) {
    this.#deps = deps;
    this.#signal = signal;
    this.#locks = locks;
    this.#reopen = reopen;
  }

  /**
   * Checks the subscriptions that have finished their initial scan and are due, unless the previous sweep is still
   * running. Never rejects.
   */
  async sweep(streaming: ReadonlyMap<StoreStream, readonly Subscription[]>): Promise<void> {
    if (this.#isRunning) return;
    const { clock, logger } = this.#deps;
    const stuck = new Map<StoreStream, Subscription>();
    this.#isRunning = true;
    for (const [stream, subscriptions] of streaming) {
      for (const subscription of subscriptions) {
        const now = clock.monotonic();
        const isStalled = now - subscription.movedAt >= stalledMs;
        const isDue = now - subscription.checkedAt >= (isStalled ? stalledMs : checkIntervalMs);
        if (!isDue || !stream.has(subscription)) continue;
        await this.#check(stream, subscription, isStalled);
        subscription.checkedAt = clock.monotonic();
        if (now - subscription.movedAt >= stuckMs) stuck.set(stream, subscription);
      }
    }
    this.#isRunning = false;
    for (const [stream, subscription] of stuck) {
      const { region, registration, movedAt } = subscription;
      const now = clock.monotonic();
      if (!stream.has(subscription) || now - movedAt < stuckMs) continue;
      if (now - this.#explainedAt < stuckMs) {
        logger.warn('change feed is held back', { regionId: region.id, resolvedTs: registration.reportedTs });
      } else {
        // The store's CDC service probably tracks a lock that no longer exists, perhaps on a key outside the watched
        // range. Reopen the stream, because the store reloads a region's locks once the region has no subscriber.
        this.#reopen(stream, new Error(`region ${region.id} has stood still for ${stuckMs} ms without a lock`));
      }
    }
  }

  async #check(stream: StoreStream, subscription: Subscription, isStalled: boolean): Promise<void> {
    const { clock, logger } = this.#deps;
    const { id: regionId, startKey: start, endKey: end } = subscription.region;
    const { matcher, reportedTs: resolvedTs } = subscription.registration;
    const limits = { deadline: clock.monotonic() + timeoutMs, signal: this.#signal };
    try {
      if (isStalled) {
        logger.debug('change feed resolves the locks of a region that stands still', { regionId, resolvedTs });
        // Cover the whole region: up to TiKV 8.2, locks outside the watched range hold the resolved timestamp back too.
        if (await this.#locks.resolveAbandoned({ start, end }, limits)) this.#explainedAt = clock.monotonic();
      }
      const open = new Set<bigint>();
      for (const { key, startTs } of matcher.openPrewrites(resolvedTs)) {
        if (!stream.has(subscription)) return;
        if (!open.has(startTs) && (await this.#locks.checkPrewrite(toBytes(key), startTs, limits))) open.add(startTs);
      }
    } catch (error) {
      this.#explainedAt = clock.monotonic();
      if (!this.#signal.aborted) logger.warn('change feed could not resolve locks', { regionId, error });
    }
  }
}
