import type { Timer } from '@tikv-client/runtime';
import type { FeedDeps, ResolveLocks } from '../api/feed-deps.js';
import type { StoreStream, Subscription } from './store-stream.js';

export interface Watched {
  streams(): Iterable<StoreStream>;
  onSilence(stream: StoreStream, error: Error): void;
}

const tickMs = 1000;
/** A store reports every region once a second, also while its resolved timestamp stands still. */
const maxSilenceMs = 20_000;
/** A scan can wait long behind those of other subscribers, and starting again would put it last. */
const maxScanSilenceMs = 300_000;
/** Longer than the 3 s that a small transaction's locks live. */
const stalledMs = 4000;
const resolveTimeoutMs = 30_000;

/** Finds streams that have gone silent, and regions whose resolved timestamp is held back by abandoned locks. */
export class Watchdog {
  readonly #deps: FeedDeps;
  readonly #signal: AbortSignal;
  readonly #watched: Watched;
  readonly #resolveLocks: ResolveLocks | undefined;
  #timer: Timer;
  #tickedAt: number;
  /** Silence counts from here at the earliest. */
  #awakeSince = -Infinity;
  #isResolving = false;

  constructor(deps: FeedDeps, signal: AbortSignal, watched: Watched, resolveLocks: ResolveLocks | undefined) {
    this.#deps = deps;
    this.#signal = signal;
    this.#watched = watched;
    this.#resolveLocks = resolveLocks;
    this.#tickedAt = deps.clock.monotonic();
    this.#timer = deps.clock.setTimer(tickMs, () => this.#tick());
    signal.addEventListener('abort', () => this.#timer.cancel(), { once: true });
  }

  #tick(): void {
    const { clock } = this.#deps;
    const now = clock.monotonic();
    this.#timer = clock.setTimer(tickMs, () => this.#tick());
    // After the event loop was blocked, messages are waiting to be read.
    if (now - this.#tickedAt > maxSilenceMs / 2) this.#awakeSince = now;
    this.#tickedAt = now;
    const stalled: Subscription[] = [];
    for (const stream of this.#watched.streams()) {
      const live = [...stream.subscriptions.values()].filter(({ registration }) => registration.matcher.isInitialized);
      const silence = this.#silenceOf(stream, live, now);
      if (silence !== undefined) this.#watched.onSilence(stream, new Error(silence));
      else for (const subscription of live) if (now - subscription.movedAt >= stalledMs) stalled.push(subscription);
    }
    if (stalled.length > 0 && !this.#isResolving) void this.#resolve(stalled);
  }

  #silenceOf(stream: StoreStream, live: readonly Subscription[], now: number): string | undefined {
    const since = (at: number): number => now - Math.max(at, this.#awakeSince);
    if (stream.isScanning && since(stream.scanHeardAt) >= maxScanSilenceMs) {
      return `no scan has made progress for ${maxScanSilenceMs} ms`;
    }
    const silent = live.find(({ heardAt }) => since(heardAt) >= maxSilenceMs);
    return silent && `region ${silent.region.id} has sent no resolved timestamp for ${maxSilenceMs} ms`;
  }

  async #resolve(stalled: readonly Subscription[]): Promise<void> {
    if (this.#resolveLocks === undefined) return;
    const { clock, logger } = this.#deps;
    const signal = this.#signal;
    this.#isResolving = true;
    for (const subscription of stalled) {
      if (signal.aborted) return;
      if (clock.monotonic() - subscription.movedAt < stalledMs) continue;
      const { id: regionId, startKey: start, endKey: end } = subscription.region;
      const resolvedTs = subscription.registration.reportedTs;
      logger.debug('change feed resolves the locks of a region that stands still', { regionId, resolvedTs });
      try {
        // The whole region: up to TiKV 7.5, locks outside the watched range hold the timestamp back too.
        await this.#resolveLocks({ start, end }, { deadline: clock.monotonic() + resolveTimeoutMs, signal });
      } catch (error) {
        if (!signal.aborted) logger.warn('change feed could not resolve locks', { regionId, error });
      }
      subscription.movedAt = clock.monotonic();
    }
    this.#isResolving = false;
  }
}
