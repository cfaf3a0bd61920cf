import { cdcMethods, cdcpb } from '@tikv-client/kvproto';
import type { Region, Store } from '@tikv-client/region-cache';
import type { ClientStream, MinimalChannel, Status } from '@tikv-client/transport';
import type { Registration } from '../core/feed-state.js';
import { toBytes } from '../core/stored-change.js';
import type { FeedDeps } from '../api/feed-deps.js';

/**
 * A feed's subscription to one region on a stream. It begins with a scan for past changes. Times are on the monotonic
 * clock.
 */
export interface Subscription {
  readonly registration: Registration;
  readonly region: Region;
  readonly requestId: bigint;
  /** When the scan ended or the last resolved timestamp arrived. */
  receivedAt: number;
  /** When the resolved timestamp last advanced. */
  movedAt: number;
  /** When the region's locks were last looked at. */
  checkedAt: number;
}

export interface StreamListener {
  onMessage(stream: StoreStream, message: Uint8Array): void;
  onEnd(stream: StoreStream, status: Status): void;
}

/**
 * The TiCDC version that the feed reports to stores. It enables batched resolved timestamps and the check of the
 * cluster id, and every supported store accepts it.
 */
const ticdcVersion = '6.5.0';
/**
 * The maximum number of unfinished scans that a stream requests. A store runs six at a time, so a higher limit would
 * only fill a queue that other feeds share.
 */
const maxScans = 32;

/**
 * The `EventFeed` stream of one feed to one store, on a dedicated connection. TiKV 6.5 cannot deregister a region, so a
 * subscription ends only with an error event or with the stream.
 */
export class StoreStream {
  readonly store: Store;
  readonly address: string;
  /**
   * By region id. Resolved-timestamp events carry no request id, so a stream can have at most one subscription per
   * region.
   */
  readonly subscriptions = new Map<bigint, Subscription>();
  /** When a scan last made progress, or the first of the running scans was requested. */
  scanProgressAt = 0;
  readonly #deps: FeedDeps;
  readonly #channel: MinimalChannel;
  readonly #call: ClientStream;
  readonly #queued = new Set<Subscription>();
  readonly #scanning = new Set<Subscription>();
  #isClosed = false;

  constructor(store: Store, deps: FeedDeps, listener: StreamListener) {
    this.store = store;
    this.address = store.address;
    this.#deps = deps;
    this.#channel = deps.connect(store.address);
    this.#call = this.#channel.stream(
      cdcMethods.EventFeed.path,
      { deadline: Infinity },
      {
        // This never returns a promise: backpressure would fill a quota that all subscribers of the store share.
        onMessage: (message) => {
          if (!this.#isClosed) listener.onMessage(this, message);
        },
        onEnd: (status) => {
          if (!this.#isClosed) listener.onEnd(this, status);
        },
      },
    );
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isScanning(): boolean {
    return this.#scanning.size > 0;
  }

  /** Whether the stream is open and the subscription has not ended. */
  has(subscription: Subscription): boolean {
    return !this.#isClosed && this.subscriptions.get(subscription.region.id) === subscription;
  }

  /** The subscription that has waited longest for the end of its scan. */
  get oldestScan(): Subscription | undefined {
    return this.#scanning.values().next().value;
  }

  add(subscription: Subscription): void {
    this.subscriptions.set(subscription.region.id, subscription);
    this.#queued.add(subscription);
    this.#sendQueued();
  }

  /** Lets the next queued subscription start its scan. */
  onScanEnded(subscription: Subscription): void {
    this.#scanning.delete(subscription);
    this.#sendQueued();
  }

  /** Forgets a subscription that the store has ended. */
  remove(subscription: Subscription): void {
    this.subscriptions.delete(subscription.region.id);
    this.onScanEnded(subscription);
  }

  close(): void {
    this.#isClosed = true;
    this.#call.cancel();
    this.#channel.close();
  }

  #sendQueued(): void {
    for (const subscription of this.#queued) {
      if (this.#scanning.size >= maxScans) return;
      if (this.#scanning.size === 0) this.scanProgressAt = this.#deps.clock.monotonic();
      this.#queued.delete(subscription);
      this.#scanning.add(subscription);
      this.#call.send(cdcMethods.EventFeed.request.encode(this.#requestOf(subscription)));
    }
  }

  #requestOf({ registration, region, requestId }: Subscription): cdcpb.ChangeDataRequest {
    const { clusterId, codec } = this.#deps;
    const { part, checkpointTs } = registration;
    const { RawKV, TiDB } = cdcpb.ChangeDataRequest_KvAPI;
    return cdcpb.ChangeDataRequest.fromPartial({
      header: { clusterId, ticdcVersion },
      regionId: region.id,
      regionEpoch: region.epoch,
      requestId,
      checkpointTs,
      ...codec.encodeRegionRange({ startKey: toBytes(part.start), endKey: toBytes(part.end) }),
      // Stores reject `TxnKV`. `TiDB` stands for all transactional keys.
      kvApi: codec.mode === 'raw' ? RawKV : TiDB,
    });
  }
}
