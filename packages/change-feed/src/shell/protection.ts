import type { CallLimits, Timer } from '@tikv-client/runtime';
import type { FeedDeps } from '../api/feed-deps.js';
import type { ResolvedProtection } from '../api/watch-options.js';

const maxRenewalIntervalMs = 10_000;
const renewalTimeoutMs = 5000;

/** A feed's hold on garbage collection. It follows the consumer's position, and is renewed while the feed is open. */
export class Protection {
  /** The timestamp that the consumer has acknowledged. */
  position: bigint;
  readonly #options: ResolvedProtection;
  readonly #deps: FeedDeps;
  #storedPosition: bigint;
  #timer: Timer | undefined;
  /** Updates run one after another, so that a late renewal cannot undo a removal. */
  #renewal = Promise.resolve();
  #isStopped = false;

  constructor(options: ResolvedProtection, position: bigint, deps: FeedDeps) {
    this.#options = options;
    this.position = this.#storedPosition = position;
    this.#deps = deps;
  }

  /** Stores the protection. Rejects with `TxnAbortedByGcError` if the safe point has passed the position. */
  async store(limits: CallLimits): Promise<void> {
    const { position } = this;
    await this.#deps.gc.protect(this.#options.id, position, this.#options.ttlSeconds, limits);
    this.#storedPosition = position;
  }

  keepRenewing(): void {
    if (this.#isStopped) return;
    const intervalMs = Math.min(maxRenewalIntervalMs, (Number(this.#options.ttlSeconds) * 1000) / 3);
    this.#timer = this.#deps.clock.setTimer(intervalMs, () => {
      this.#renewal = this.#renew().then(() => this.keepRenewing());
    });
  }

  /** Stops renewing, and stores the final position if it has moved. Never rejects. */
  stop(): Promise<void> {
    if (this.#halt()) {
      this.#renewal = this.#renewal.then(() => (this.position > this.#storedPosition ? this.#renew() : undefined));
    }
    return this.#renewal;
  }

  async remove(limits: CallLimits): Promise<void> {
    this.#halt();
    await this.#renewal;
    await this.#deps.gc.unprotect(this.#options.id, limits);
  }

  /** Returns whether renewals were still running. */
  #halt(): boolean {
    const wasRunning = !this.#isStopped;
    this.#isStopped = true;
    this.#timer?.cancel();
    return wasRunning;
  }

  /**
   * A failed renewal does not end the feed: regions that are already streaming need no old versions, and every new scan
   * is checked against the GC safe point.
   */
  async #renew(): Promise<void> {
    const { clock, cache, logger } = this.#deps;
    if (cache.closed) return;
    try {
      await this.store({ deadline: clock.monotonic() + renewalTimeoutMs, signal: cache.closing });
    } catch (error) {
      if (!cache.closed) logger.warn('change feed could not renew its protection', { id: this.#options.id, error });
    }
  }
}
