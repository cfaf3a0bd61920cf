import type { CallLimits } from '@tikv-client/runtime';
import { HoldRenewer } from '@tikv-client/runtime/internal';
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
  readonly #intervalMs: number;
  readonly #renewer: HoldRenewer;
  #storedPosition: bigint;
  #stopped: Promise<void> | undefined;

  constructor(options: ResolvedProtection, position: bigint, deps: FeedDeps) {
    this.#options = options;
    this.position = this.#storedPosition = position;
    this.#deps = deps;
    this.#intervalMs = Math.min(maxRenewalIntervalMs, (Number(options.ttlSeconds) * 1000) / 3);
    this.#renewer = new HoldRenewer(deps.clock, () => this.#renew().then(() => this.#intervalMs));
  }

  /** Stores the protection. Rejects with `TxnAbortedByGcError` if the safe point has passed the position. */
  async store(limits: CallLimits): Promise<void> {
    const { position } = this;
    await this.#deps.gc.protect(this.#options.id, position, this.#options.ttlSeconds, limits);
    this.#storedPosition = position;
  }

  keepRenewing(): void {
    this.#renewer.renewAfter(this.#intervalMs);
  }

  /** Stops renewing, and stores the final position if it has moved. Never rejects. */
  stop(): Promise<void> {
    this.#stopped ??= this.#renewer
      .stop()
      .then(() => (this.position > this.#storedPosition ? this.#renew() : undefined));
    return this.#stopped;
  }

  async remove(limits: CallLimits): Promise<void> {
    this.#stopped ??= this.#renewer.stop();
    await this.#stopped;
    await this.#deps.gc.unprotect(this.#options.id, limits);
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
