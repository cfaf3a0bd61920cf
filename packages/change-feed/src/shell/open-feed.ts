import { DeadlineExceededError, InvalidArgumentError, checkNames } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { EndableIterator, jsonReady, resolveCall, waitWithin } from '@tikv-client/runtime';
import type { ChangeBatch, ChangeFeed, ChangeFeedSnapshot } from '../api/change-feed.js';
import type { FeedState } from '../core/feed-state.js';
import type { Positions } from '../core/position.js';
import type { StoredChange } from '../core/stored-change.js';
import type { FeedDeps, FeedLocks } from '../api/feed-deps.js';
import { callOptionNames } from '../api/watch-options.js';
import type { Protection } from './protection.js';
import { Puller } from './puller.js';

export interface OpenFeedParts<C> {
  readonly state: FeedState;
  readonly convert: (stored: StoredChange) => C;
  readonly positions: Positions;
  readonly progress: boolean;
  readonly protection: Protection | undefined;
  readonly autoAcknowledge: boolean;
  readonly locks: FeedLocks | undefined;
  /** Aborting it fails the feed with the abort reason. It must not be aborted yet. */
  readonly signal: AbortSignal;
  readonly onEnd: () => void;
}

/** A backlog is delivered in batches of about this size, which take a few milliseconds to build. */
export const batchBytes = 1024 * 1024;

/** The consumer's side of a feed: the iterator, and the feed's lifetime. */
export class OpenFeed<C> implements ChangeFeed<unknown, unknown, C> {
  readonly #parts: OpenFeedParts<C>;
  readonly #deps: FeedDeps;
  readonly #stop = new AbortController();
  readonly #puller: Puller;
  readonly #iterator = new EndableIterator(this.#batches(), () => this.#end(undefined));
  #timestamp: bigint;
  #failure: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;

  constructor(parts: OpenFeedParts<C>, deps: FeedDeps) {
    const { state, signal } = parts;
    this.#parts = parts;
    this.#deps = deps;
    this.#timestamp = state.resolvedTs;
    const listener = { onProgress: () => this.#wake?.(), fail: (error: unknown) => this.#fail(error) };
    this.#puller = new Puller(state, deps, this.#stop.signal, listener, parts.locks);
    parts.protection?.keepRenewing();
    signal.addEventListener('abort', () => this.#end({ error: signal.reason }), { once: true });
  }

  get timestamp(): bigint {
    return this.#timestamp;
  }

  get position(): string {
    return this.#parts.positions.at(this.#timestamp);
  }

  acknowledge(position: string | bigint): void {
    const { positions, protection } = this.#parts;
    const timestamp = positions.timestampOf('position', position);
    if (timestamp > this.#timestamp) throw InvalidArgumentError.of('position', 'that of a delivered batch', position);
    if (protection !== undefined && timestamp > protection.position) protection.position = timestamp;
  }

  /** Makes `start` check its condition again. */
  wake(): void {
    this.#wake?.();
  }

  /**
   * Waits until `isReady` returns true. Rejects if the feed fails. If the deadline passes first, it ends the feed and
   * rejects.
   */
  async start(isReady: () => boolean, { deadline }: CallLimits): Promise<void> {
    const wait = async (): Promise<void> => {
      while (this.#isOpen() && !isReady()) await this.#changed();
    };
    const late = (): Error => {
      const { regions, registeredRegions } = this.debugSnapshot();
      const what = `start of a change feed, with ${registeredRegions} of ${regions} regions registered`;
      return new DeadlineExceededError({ what, attempts: [...this.#puller.attempts] });
    };
    try {
      await waitWithin(wait(), this.#deps.clock, { deadline }, late);
    } catch (error) {
      this.#end({ error });
      throw error;
    }
  }

  [Symbol.asyncIterator](): AsyncIterator<ChangeBatch<unknown, unknown, C>> {
    return this.#iterator;
  }

  async close(): Promise<void> {
    this.#end(undefined);
    await this.#parts.protection?.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async unprotect(options: CallOptions = {}): Promise<void> {
    checkNames(options, callOptionNames, 'options');
    const { clock, timeoutMs } = this.#deps;
    const limits = resolveCall(clock, options, timeoutMs, InvalidArgumentError.of);
    await this.#parts.protection?.remove(limits);
  }

  debugSnapshot(): ChangeFeedSnapshot {
    const { resolvedTs, table, verifiedParts, bytes } = this.#parts.state;
    return jsonReady({
      timestamp: this.#timestamp,
      resolvedTs,
      regions: table.parts.length,
      registeredRegions: verifiedParts,
      bufferedBytes: bytes,
      ...this.#puller.stats,
    });
  }

  async *#batches(): AsyncGenerator<ChangeBatch<unknown, unknown, C>, void, undefined> {
    const { state, autoAcknowledge } = this.#parts;
    try {
      while (this.#isOpen()) {
        const batch = this.#take();
        if (batch === undefined) {
          await this.#changed();
          continue;
        }
        yield batch;
        // The consumer wants the next batch, so it has finished this one.
        if (autoAcknowledge) this.acknowledge(batch.timestamp);
        // A backlog must not keep the event loop from reading the streams.
        if (state.hasChanges) await new Promise<void>((resolve) => this.#deps.clock.nextTurn(resolve));
      }
    } catch (error) {
      this.#fail(error);
      throw error;
    } finally {
      await this.close();
    }
  }

  #take(): ChangeBatch<unknown, unknown, C> | undefined {
    const { state, convert, progress } = this.#parts;
    const stored = state.take(batchBytes);
    this.#puller.resumeIfDrained();
    if (stored === undefined || (stored.changes.length === 0 && !progress)) return undefined;
    // Each stored change is dropped once it is converted, so that a large commit is not in memory twice.
    const pending = stored.changes.reverse();
    const changes = Array.from({ length: pending.length }, () => convert(pending.pop() as StoredChange));
    this.#timestamp = stored.timestamp;
    this.#deps.observer?.onBatch(changes.length);
    return { changes, timestamp: stored.timestamp, position: this.position };
  }

  /** Whether the feed is still open. Throws the error that has ended the feed, if any. */
  #isOpen(): boolean {
    if (this.#failure !== undefined) throw this.#failure.error;
    return !this.#stop.signal.aborted;
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve));
  }

  #fail(error: unknown): void {
    if (this.#stop.signal.aborted) return;
    this.#deps.logger.warn('change feed failed', { timestamp: this.#timestamp, error });
    this.#end({ error });
  }

  #end(failure: { readonly error: unknown } | undefined): void {
    if (this.#stop.signal.aborted) return;
    this.#failure = failure;
    this.#stop.abort();
    this.#parts.state.clear();
    void this.#parts.protection?.stop();
    this.#parts.onEnd();
    this.#wake?.();
  }
}
