import { cdcMethods } from '@tikv-client/kvproto';
import type { Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { ServerCall, ServerStream, ServerStreamHandlers, StreamHandler } from '@tikv-client/transport';
import type { RegionPeer } from '../region/region-peer.js';
import type { Store } from '../store/store.js';
import { FeedStream } from './feed-stream.js';
import type { FeedStreamHost } from './feed-stream.js';
import { IncrementalScans } from './incremental-scans.js';
import type { MemoryQuota } from './outbox.js';
import { RegionFeed } from './region-feed.js';
import type { Registration } from './registration.js';

/** `cdc.incremental-scan-concurrency-limit`. */
const maxPendingScans = 10_000;
const multiplexing = 'stream-multiplexing';

/**
 * The `cdcpb.ChangeData` service of a store, from the store's start until it stops. A registration is one consumer's
 * subscription to one region. Without registrations, the service observes no writes and does not renew its timer.
 */
export class ChangeDataService implements FeedStreamHost {
  readonly store: Store;
  readonly quota: MemoryQuota;
  readonly #scans: IncrementalScans;
  readonly #streams = new Set<FeedStream>();
  readonly #regions = new Map<RegionPeer, RegionFeed>();
  #timer: Timer | undefined;

  constructor(store: Store) {
    this.store = store;
    this.quota = { maxBytes: store.options.cdc.memoryQuotaBytes, usedBytes: 0 };
    this.#scans = new IncrementalScans(store.clock, () => store.slowMs);
  }

  /** The gRPC handlers, by path, of the methods that the imitated TiKV version has. */
  handlers(): Record<string, StreamHandler> {
    const v1: Record<string, StreamHandler> = { [cdcMethods.EventFeed.path]: (stream) => this.#open(stream, false) };
    if (!this.store.options.release.hasEventFeedV2) return v1;
    return { ...v1, [cdcMethods.EventFeedV2.path]: (stream, call) => this.#openV2(stream, call) };
  }

  hasTooManyScans(): boolean {
    return this.store.options.release.limitsPendingScans && this.#scans.pending >= maxPendingScans;
  }

  subscribe(peer: RegionPeer, registration: Registration): void {
    const feed =
      this.#regions.get(peer) ??
      new RegionFeed(peer, this.store.options, {
        onIdle: () => this.#regions.delete(peer),
        onPanic: (cause) => this.panic(cause),
      });
    this.#regions.set(peer, feed);
    feed.add(registration);
    this.#scans.add(registration, () => peer.data.snapshot());
    this.#schedule();
  }

  /**
   * Records that a real store would have panicked, and closes every stream, as that crash would. This store keeps
   * running.
   */
  panic(cause: string): void {
    const message = this.store.violations.panic('EventFeed', cause);
    for (const stream of this.#streams) stream.end({ code: StatusCode.UNAVAILABLE, message });
  }

  closed(stream: FeedStream): void {
    this.#streams.delete(stream);
    if (this.#streams.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #open(stream: ServerStream, isMultiplexed: boolean): FeedStream {
    const opened = new FeedStream(this, stream, isMultiplexed);
    this.#streams.add(opened);
    return opened;
  }

  #openV2(stream: ServerStream, { metadata }: ServerCall): ServerStreamHandlers {
    const features = metadata
      .filter(([name]) => name === 'features')
      .flatMap(([, value]) => value.toString().split(','))
      .map((feature) => feature.trim());
    const unknown = features.filter((feature) => feature !== multiplexing);
    if (unknown.length === 0) return this.#open(stream, features.length > 0);
    stream.end({ code: StatusCode.UNIMPLEMENTED, message: `unknown features: ${unknown.join(',')}` });
    return { onMessage: () => undefined };
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#regions.size === 0) return;
    this.#timer = this.store.clock.setTimer(this.store.options.cdc.resolvedTsIntervalMs, () => {
      this.#timer = undefined;
      this.#advance();
      this.#schedule();
    });
    this.#timer.unref();
  }

  #advance(): void {
    const { txn, options } = this.store;
    // Under API v2, TiKV derives the resolved timestamp of every region, even a transactional one, from the source of
    // raw write timestamps, which lags behind PD.
    const ts = options.mode === 'V2' ? txn.rawTimestamps.resolved() : this.store.timestamp();
    if (ts === undefined) return;
    // After this, only a commit that is already in flight or has its locks written can get a timestamp up to `ts`.
    txn.maxTs.raise(ts);
    const bound = txn.guarded.oldestStartTs(ts);
    const due = new Set([...this.#regions.values()].flatMap((feed) => feed.advance(bound)));
    for (const stream of this.#streams) stream.sendResolved(due);
  }
}
