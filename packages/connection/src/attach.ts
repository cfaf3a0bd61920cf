import type { FeedSource } from '@tikv-client/change-feed';
import { keyspacePrefixLength } from '@tikv-client/codec';
import { ConfigError, isRecord } from '@tikv-client/errors';
import type { DeletionBounds, RedactMode } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { RegionRequester } from '@tikv-client/region-request';
import type { CallLimits, Clock, Logger, Random } from '@tikv-client/runtime';
import { assertOpen } from './connection-parts.js';
import type { Closable, ConnectionParts, Drainable } from './connection-parts.js';
import { gcSafePoint } from './history/gc-safe-point.js';
import type { SafePointSource } from './history/gc-safe-point.js';
import type { ReadHold } from './history/open-reads.js';
import { createModeRequester } from './mode/mode-requester.js';
import type { ModeRequester } from './mode/mode-requester.js';
import { checkColumnFamily } from './options.js';
import { scatterRegions, splitRegionsAt } from './regions/split-regions.js';
import { broadcastStatus } from './stores/broadcast-status.js';
import type { BroadcastStatus } from './stores/broadcast-status.js';

/** The options of a raw client that depend on its connection. */
export interface RawSettings {
  readonly timeoutMs?: number | undefined;
  readonly ttl?: boolean | undefined;
  readonly atomic?: boolean | undefined;
  readonly maxKeyBytes?: number | undefined;
  readonly columnFamily?: string | undefined;
}

/** The options of a transactional client that depend on its connection. */
export interface TxnSettings {
  readonly timeoutMs?: number | undefined;
  readonly redactKeys?: RedactMode | undefined;
  readonly backoffWeight?: number | undefined;
}

/** What a connection supplies as `RawClientDeps`. This package imports neither API, so that each installs without the other. */
export interface RawComponents {
  readonly requester: RegionRequester;
  readonly clock: Clock;
  readonly deletionBounds: DeletionBounds;
  readonly feeds: FeedSource;
}

/** What a connection supplies as `TxnClientDeps`. */
export interface TxnComponents extends RawComponents {
  readonly oracle: PdClient;
  readonly random: Random;
  readonly logger: Logger;
  readonly keyspace: Keyspace | undefined;
  readonly safePoint: SafePointSource;
  readonly holdRead: (timestamp: bigint) => ReadHold;
  readonly confirmApiVersion: ((limits: CallLimits) => Promise<void>) | undefined;
  readonly broadcastStatus: BroadcastStatus;
  readonly splitRegions: (keys: readonly Uint8Array[], limits: CallLimits) => Promise<void>;
}

/** TiKV's `storage.max-key-size` minus the keyspace prefix. */
const v2MaxRawKeyBytes = 8 * 1024 - keyspacePrefixLength;

export function attachRaw<Options extends RawSettings, Client>(
  parts: ConnectionParts,
  raw: Options,
  create: (options: Options, deps: RawComponents) => Client,
): Client {
  const { options, modeParts, rawMode, feeds, deletionBounds, clock } = parts;
  const { apiVersion } = modeParts;
  assertOpen(parts);
  if (!isRecord(raw)) throw new ConfigError('raw', 'must be an object');
  checkColumnFamily(options.apiVersion, raw.columnFamily);
  const atomic = options.raw?.atomic ?? raw.atomic;
  if (raw.atomic !== undefined && raw.atomic !== atomic)
    throw new ConfigError('raw.atomic', 'conflicts with the connection URL: set it in one place only');
  return create(
    {
      ...raw,
      atomic,
      timeoutMs: raw.timeoutMs ?? options.timeoutMs,
      ttl: raw.ttl ?? apiVersion !== 'v1',
      // The keyspace prefix counts towards TiKV's limit.
      maxKeyBytes: raw.maxKeyBytes ?? (apiVersion === 'v2' ? v2MaxRawKeyBytes : undefined),
    },
    { requester: rawMode.requester, clock, deletionBounds, feeds: feeds.sourceOf('raw', rawMode.requester) },
  );
}

/** @throws ConfigError under API v1 with TTL */
export function attachTxn<Options extends TxnSettings, Client extends Drainable & Closable>(
  parts: ConnectionParts,
  txn: Options,
  create: (options: Options, deps: TxnComponents) => Client,
): Client {
  const { options, modeParts, telemetry } = parts;
  assertOpen(parts);
  if (!isRecord(txn)) throw new ConfigError('txn', 'must be an object');
  if (modeParts.apiVersion === 'v1ttl') {
    throw new ConfigError('apiVersion', "is 'v1ttl': under API v1 with TTL, stores accept raw data only");
  }
  const redactKeys = txn.redactKeys ?? options.redactKeys;
  const timeoutMs = txn.timeoutMs ?? options.timeoutMs;
  const backoffWeight = txn.backoffWeight ?? options.backoffWeight;
  const interceptors = [...(modeParts.requesterDeps.interceptors ?? []), ...(telemetry?.interceptors() ?? [])];
  const mode = createModeRequester('txn', {
    ...modeParts,
    requester: { ...modeParts.requester, redactKeys },
    requesterDeps: { ...modeParts.requesterDeps, interceptors },
  });
  try {
    const client = create({ ...txn, timeoutMs, redactKeys, backoffWeight }, txnComponents(parts, mode));
    parts.txnModes.set(client, mode);
    return client;
  } catch (error) {
    mode.cache.close();
    throw error;
  }
}

function txnComponents(parts: ConnectionParts, mode: ModeRequester): TxnComponents {
  const { pd, keyspace, rpc, modeParts, feeds, openReads, deletionBounds, clock, random, logger } = parts;
  return {
    requester: mode.requester,
    oracle: pd,
    clock,
    random,
    logger,
    safePoint: gcSafePoint(pd, keyspace?.id),
    holdRead: (timestamp) => openReads.hold(timestamp),
    keyspace,
    deletionBounds,
    confirmApiVersion: modeParts.confirmApiVersion,
    feeds: feeds.sourceOf('txn', mode.requester),
    broadcastStatus: broadcastStatus(pd, rpc, mode.requester.features),
    splitRegions: async (keys, limits) =>
      scatterRegions(pd, clock, (await splitRegionsAt(mode, keys, false, limits)).made, limits),
  };
}
