import { createFeedSource } from '@tikv-client/change-feed';
import type { ChangeFeedSnapshot, FeedObserver, FeedSource } from '@tikv-client/change-feed';
import { createKeyspaceCodec } from '@tikv-client/codec';
import type { KeyMode } from '@tikv-client/codec';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { RegionRequester } from '@tikv-client/region-request';
import type { StoreRpcOptions } from '@tikv-client/rpc';
import { rateLimitedLogger } from '@tikv-client/runtime';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { MappedTransport, resolveAddressMap } from '@tikv-client/transport';
import type { MinimalTransport } from '@tikv-client/transport';
import type { ConnectionTelemetry } from '../deps.js';
import { gcSafePoint } from '../history/gc-safe-point.js';
import { protectHistory, unprotectHistory } from '../history/history-protection.js';
import type { ApiV1Guard } from '../server-config/api-v1-guard.js';

export interface ClientFeedsParts extends Pick<StoreRpcOptions, 'channel' | 'addressMap'> {
  readonly pd: PdClient;
  /** Undefined under API v1. */
  readonly keyspace: Keyspace | undefined;
  readonly timeoutMs: number;
  readonly transport: MinimalTransport;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly telemetry: ConnectionTelemetry | undefined;
  readonly apiGuard: ApiV1Guard | undefined;
  /** Aborted when the client closes. */
  readonly closing: AbortSignal;
}

/** Wires a client's change feeds to PD, the transport and the meter. */
export class ClientFeeds {
  readonly #parts: ClientFeedsParts;
  readonly #transport: MappedTransport;
  readonly #observer: FeedObserver | undefined;
  readonly #sources: FeedSource[] = [];

  constructor(parts: ClientFeedsParts) {
    const { addressMap, logger, telemetry, closing } = parts;
    const mapper = addressMap === undefined ? undefined : resolveAddressMap(addressMap, 'addressMap');
    this.#parts = parts;
    this.#transport = new MappedTransport(parts.transport, { mapper, isAdvertised: () => true, logger });
    this.#observer = telemetry?.ofFeeds(() => this.debugSnapshot(), closing);
  }

  /** The feeds of one kind of data. They end when the requester's cache is closed. */
  sourceOf(mode: KeyMode, { cache, features }: RegionRequester): FeedSource {
    const { pd, keyspace, channel, timeoutMs, apiGuard, clock, random, logger } = this.#parts;
    const codec = createKeyspaceCodec(
      keyspace === undefined ? { apiVersion: 'v1', mode } : { apiVersion: 'v2', mode, keyspaceId: keyspace.id },
    );
    const safePoints = gcSafePoint(pd, keyspace?.id);
    const source = createFeedSource({
      clusterId: pd.clusterId,
      codec,
      cache,
      connect: (address) => this.#transport.open(address, channel),
      getTimestamp: async (limits) => pd.getTimestamp(limits),
      gc: {
        safePoint: async (limits) => (await safePoints.txnSafePoint(limits)) ?? 0n,
        protect: async (id, timestamp, ttlSeconds, limits) =>
          protectHistory(pd, keyspace, { id: `change-feed-${id}`, timestamp, ttlSeconds }, limits),
        unprotect: async (id, limits) => unprotectHistory(pd, keyspace, `change-feed-${id}`, limits),
      },
      // Raw data has no locks, and only the tracking of locks crashes a store. An API v1 client has no raw feeds.
      assertSupported:
        mode === 'raw'
          ? undefined
          : async (limits) => {
              if (apiGuard !== undefined) await apiGuard.confirm(limits);
              return features.assertSupported('transactionalFeeds', 'a change feed', limits);
            },
      observer: this.#observer,
      timeoutMs,
      clock,
      random,
      // An outage causes repeated failures in many regions.
      logger: rateLimitedLogger(logger, clock),
    });
    this.#sources.push(source);
    return source;
  }

  debugSnapshot(): ChangeFeedSnapshot[] {
    return this.#sources.flatMap((source) => source.debugSnapshot());
  }
}
