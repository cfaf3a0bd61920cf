import { cdcpb } from '@tikv-client/kvproto';
import { StatusCode } from '@tikv-client/transport';
import type { ServerStream, ServerStreamHandlers, Status } from '@tikv-client/transport';
import type { RegionPeer } from '../region/region-peer.js';
import type { Store } from '../store/store.js';
import { parseConsumerVersion } from './consumer-version.js';
import type { ConsumerVersion } from './consumer-version.js';
import { feedErrors } from './feed-errors.js';
import { Outbox } from './outbox.js';
import type { MemoryQuota } from './outbox.js';
import { eventFor, Registration } from './registration.js';
import { resolvedGroups } from './resolved-groups.js';
import type { ResolvedRegion } from './resolved-groups.js';
import { RowFilter } from './row-filter.js';

const { TiDB, RawKV } = cdcpb.ChangeDataRequest_KvAPI;

/** The required version that TiKV reports when it rejects a `kv_api`. */
const kvApiVersion = '6.2.0';

/** What the streams of one store share. */
export interface FeedStreamHost {
  readonly store: Store;
  readonly quota: MemoryQuota;
  hasTooManyScans(): boolean;
  /** Starts sending the region's new writes and starts its incremental scan. `peer` must be the confirmed leader. */
  subscribe(peer: RegionPeer, registration: Registration): void;
  panic(cause: string): void;
  closed(stream: FeedStream): void;
}

/**
 * One call of `EventFeed` or `EventFeedV2`. It checks the call's requests and owns its registrations, each of which is
 * a subscription to one region.
 */
export class FeedStream implements ServerStreamHandlers {
  readonly #host: FeedStreamHost;
  readonly #stream: ServerStream;
  readonly #isMultiplexed: boolean;
  readonly #outbox: Outbox;
  readonly #registrations = new Map<string, Registration>();
  /** The `ticdc_version` of the stream's first request. */
  #version: ConsumerVersion | undefined;
  #isClosed = false;

  /** @param isMultiplexed Whether `ResolvedTs` messages carry the request id of their registrations. */
  constructor(host: FeedStreamHost, stream: ServerStream, isMultiplexed: boolean) {
    this.#host = host;
    this.#stream = stream;
    this.#isMultiplexed = isMultiplexed;
    this.#outbox = new Outbox((message) => this.#send(message), host.quota, host.store.clock);
  }

  onMessage(message: Uint8Array): void {
    if (this.#isClosed) return;
    // The registration keeps the request's keys, so they must not be views into the frame.
    const request = cdcpb.ChangeDataRequest.decode(Uint8Array.from(message));
    const version = parseConsumerVersion(request.header?.ticdcVersion ?? '');
    this.#version ??= version;
    const kind = this.#host.store.options.release.hasEventFeedV2 ? request.request?.$case : undefined;
    if (kind === 'notifyTxnStatus') this.#host.panic('notify_txn_status is unreachable code');
    else if (kind === 'deregister') this.#deregister(request);
    else this.#register(request, version, this.#version);
  }

  onHalfClose(): void {
    this.end();
  }

  onDrain(): void {
    this.#outbox.drained();
  }

  onClose(): void {
    this.#isClosed = true;
    for (const registration of this.#registrations.values()) registration.end();
    this.#outbox.close();
    this.#host.closed(this);
  }

  end(status?: Status): void {
    this.onClose();
    this.#stream.end(status);
  }

  /**
   * Sends the resolved timestamps of this stream's registrations that are in `due`. A timestamp is dropped if the
   * store's memory quota for unsent events is used up.
   */
  sendResolved(due: ReadonlySet<Registration>): void {
    const byRequestId = new Map<bigint, ResolvedRegion[]>();
    for (const registration of this.#registrations.values()) {
      if (!due.has(registration)) continue;
      const { request, resolvedTs } = registration;
      if (this.#version?.batchesResolvedTs !== true) {
        this.#outbox.offer(eventFor(request, { $case: 'resolvedTs', resolvedTs }));
        continue;
      }
      const requestId = this.#isMultiplexed ? request.requestId : 0n;
      const regions = byRequestId.get(requestId) ?? [];
      byRequestId.set(requestId, regions);
      regions.push({ regionId: request.regionId, ts: resolvedTs });
    }
    for (const [requestId, regions] of byRequestId) {
      for (const group of resolvedGroups(regions)) this.#outbox.offer({ ...group, requestId });
    }
  }

  #send(message: Uint8Array): boolean {
    if (this.#host.store.running) return this.#stream.send(message);
    this.end({ code: StatusCode.UNAVAILABLE, message: 'the store has stopped' });
    return false;
  }

  /** Makes TiKV's checks in TiKV's order. */
  #register(request: cdcpb.ChangeDataRequest, version: ConsumerVersion, streamVersion: ConsumerVersion): void {
    const { store } = this.#host;
    const { clusterId, mode, release } = store.options;
    const { regionId, requestId, kvApi } = request;
    const reject = (error: cdcpb.Error): void => this.#outbox.force(eventFor(request, { $case: 'error', error }));

    const sentClusterId = request.header?.clusterId ?? 0n;
    if ((release.hasEventFeedV2 ? streamVersion : version).checksClusterId && sentClusterId !== clusterId) {
      return reject(feedErrors.clusterIdMismatch(clusterId, sentClusterId));
    }
    if (kvApi !== TiDB && !(kvApi === RawKV && mode === 'V2')) return reject(feedErrors.compatibility(kvApiVersion));
    if (this.#host.hasTooManyScans()) return reject(feedErrors.tooManyScans());
    const peer = store.peer(regionId);
    if (peer?.initialized !== true) return reject(feedErrors.regionNotFound(regionId));
    if (!release.hasEventFeedV2 && version.text !== streamVersion.text) {
      return reject(feedErrors.compatibility(streamVersion.text));
    }
    const name = release.hasEventFeedV2 ? `${regionId}/${requestId}` : `${regionId}`;
    if (this.#registrations.has(name)) return reject(feedErrors.duplicateRequest(regionId));

    const filter = new RowFilter(request, peer.region, release.filtersFeedByRange);
    const registration = new Registration(request, filter, this.#outbox);
    this.#registrations.set(name, registration);
    registration.onEnd(() => this.#registrations.delete(name));
    peer.read(
      () => {
        if (registration.isEnded) return;
        const stale = peer.checkEpoch(request.regionEpoch ?? { confVer: 0n, version: 0n });
        if (stale === undefined) this.#host.subscribe(peer, registration);
        else registration.end(feedErrors.ofRegion(regionId, stale));
      },
      (error) => registration.end(feedErrors.ofRegion(regionId, error)),
    );
  }

  #deregister({ regionId, requestId }: cdcpb.ChangeDataRequest): void {
    for (const registration of this.#registrations.values()) {
      const { request } = registration;
      if (request.requestId !== requestId || (regionId !== 0n && request.regionId !== regionId)) continue;
      registration.end(feedErrors.regionNotFound(request.regionId));
    }
  }
}
