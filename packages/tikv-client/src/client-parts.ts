import { keyspacePrefixLength } from '@tikv-client/codec';
import { ConfigError, DeletionBounds } from '@tikv-client/errors';
import type { Keyspace, PdClient, ResourceGroups } from '@tikv-client/pd-client';
import type { RawClient } from '@tikv-client/rawkv';
import { ResourceControl } from '@tikv-client/resource-control';
import type { ResourceGroupSource } from '@tikv-client/resource-control';
import { createStoreRpc } from '@tikv-client/rpc';
import type { StoreRpc } from '@tikv-client/rpc';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalTransport } from '@tikv-client/transport';
import { SafeTimestamps, createTxnClient } from '@tikv-client/txnkv';
import type { TxnClient } from '@tikv-client/txnkv';
import type { RetryCounts } from './client-snapshot.js';
import type { TikvClientDeps } from './deps.js';
import { ClientFeeds } from './feed/client-feeds.js';
import { OpenReads } from './gc/open-reads.js';
import { healthFeedbackQuery } from './health/health-feedback-query.js';
import { mixedDataWarning } from './mode/mixed-data-warning.js';
import { createModeRequester } from './mode/mode-requester.js';
import type { ModeParts, ModeRequester } from './mode/mode-requester.js';
import { connectionOptions } from './options.js';
import type { ApiVersion, ResolvedTikvClientOptions } from './options.js';
import { scatterRegions, splitRegionsAt } from './regions/split-regions.js';
import { safeTsSource } from './safe-ts/safe-ts-source.js';
import { createApiV1Guard } from './server-config/api-v1-guard.js';
import type { ApiV1Guard } from './server-config/api-v1-guard.js';
import { Telemetry } from './telemetry/telemetry.js';
import { broadcastStatus } from './txn/broadcast-status.js';
import { gcSafePoint } from './txn/gc-safe-point.js';

interface Environment {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The components of one client. `TikvClient` closes them. */
export interface ClientParts extends Environment {
  readonly pd: PdClient;
  readonly keyspace: Keyspace | undefined;
  readonly options: ResolvedTikvClientOptions;
  readonly rpc: StoreRpc;
  readonly http: TikvClientDeps['http'];
  readonly modeParts: ModeParts;
  readonly rawMode: ModeRequester;
  readonly safeTs: SafeTimestamps;
  readonly resourceControl: ResourceControl | undefined;
  readonly telemetry: Telemetry;
  readonly feeds: ClientFeeds;
  readonly retries: RetryCounts;
  readonly openReads: OpenReads;
  readonly apiGuard: ApiV1Guard | undefined;
  readonly deletionBounds: DeletionBounds;
}

/** The transactional API and its requester, which a client creates on first use. */
export interface OpenedTxn {
  readonly mode: ModeRequester;
  readonly client: TxnClient;
}

/** TiKV's `storage.max-key-size` minus the keyspace prefix. */
const v2MaxRawKeyBytes = 8 * 1024 - keyspacePrefixLength;

export function createClientParts(
  pd: PdClient,
  apiVersion: ApiVersion,
  keyspace: Keyspace | undefined,
  options: ResolvedTikvClientOptions,
  deps: TikvClientDeps & Environment & { readonly transport: MinimalTransport; readonly isUnconfirmedV1?: boolean },
): ClientParts {
  const { clock, random, logger, transport, meter, interceptors = [] } = deps;
  const { attemptTimeoutMs, maxBackoffMs, backoffWeight, forwarding, redactKeys, timeoutMs } = options;
  const { requestSource, resourceGroup, zone } = options;
  const environment = { clock, random, logger };
  const telemetry = new Telemetry(deps, clock);
  const rpc = createStoreRpc({ ...options.rpc, ...connectionOptions(options) }, { transport, clock, logger });
  const safeTs = new SafeTimestamps(safeTsSource({ pd, rpc, http: deps.http, clock }), clock, options.safeTsIntervalMs);
  const resourceControl =
    options.resourceControl === true
      ? new ResourceControl({ groups: groupSource(pd.resourceGroups, keyspace?.id), ...environment })
      : undefined;
  const retries = { regionErrors: {}, backoffs: {} };
  const apiGuard = deps.isUnconfirmedV1 === true ? createApiV1Guard({ pd, rpc, clock }) : undefined;
  const modeParts: ModeParts = {
    apiVersion,
    confirmApiVersion: apiGuard?.confirm,
    onRequest: apiVersion === 'v1' ? mixedDataWarning() : undefined,
    keyspaceId: keyspace?.id,
    regionCache: options.regionCache ?? {},
    requester: {
      clusterId: pd.clusterId,
      attemptTimeoutMs,
      maxBackoffMs,
      backoffWeight,
      forwarding,
      requestSource,
      resourceGroup,
      zone,
      redactKeys,
    },
    cacheDeps: {
      ...environment,
      loader: telemetry.ofRegions(pd),
      probe: async (address, deadline) => rpc.liveness(address, deadline),
      askHealth: healthFeedbackQuery(rpc, clock),
    },
    requesterDeps: {
      ...environment,
      rpc,
      tracer: telemetry.requestTracer,
      meter,
      // Resource control is the outermost interceptor, so that the others see the priority and penalty that it adds.
      interceptors: [resourceControl, ...interceptors, apiGuard?.interceptor].filter((layer) => layer !== undefined),
      admission: resourceControl,
      onRegionError: (kind) => count(retries.regionErrors, kind),
      onBackoff: (kind) => count(retries.backoffs, kind.name),
    },
  };
  const rawMode = createModeRequester('raw', modeParts);
  const feedDeps = { ...environment, transport, meter, apiGuard, closing: rawMode.cache.closing };
  const feeds = new ClientFeeds({ pd, keyspace, timeoutMs, ...connectionOptions(options), ...feedDeps });
  const created = { rpc, modeParts, rawMode, safeTs, resourceControl, telemetry, feeds, retries, apiGuard };
  const deletionBounds = new DeletionBounds(options.strictDeleteBounds === true, 'TIKV_UNDEFINED_BOUND');
  return { ...environment, pd, keyspace, options, http: deps.http, ...created, deletionBounds, openReads: new OpenReads() };
}

export function openRaw(parts: ClientParts): RawClient {
  const { options, modeParts, rawMode, telemetry, feeds, deletionBounds, clock } = parts;
  const { apiVersion } = modeParts;
  return telemetry.rawClient(
    {
      ...options.raw,
      timeoutMs: options.raw?.timeoutMs ?? options.timeoutMs,
      ttl: options.raw?.ttl ?? apiVersion !== 'v1',
      // The keyspace prefix counts towards TiKV's limit.
      maxKeyBytes: options.raw?.maxKeyBytes ?? (apiVersion === 'v2' ? v2MaxRawKeyBytes : undefined),
    },
    { requester: rawMode.requester, clock, deletionBounds, feeds: feeds.sourceOf('raw', rawMode.requester) },
  );
}

/** @throws ConfigError under API v1 with TTL */
export function openTxn(parts: ClientParts): OpenedTxn {
  const { pd, keyspace, rpc, modeParts, telemetry, feeds, openReads, clock, random, logger } = parts;
  if (modeParts.apiVersion === 'v1ttl') {
    throw new ConfigError('apiVersion', "is 'v1ttl': under API v1 with TTL, stores accept raw data only");
  }
  const { timeoutMs, redactKeys, backoffWeight, txn } = parts.options;
  const redact = txn?.redactKeys ?? redactKeys;
  const interceptors = [...(modeParts.requesterDeps.interceptors ?? []), ...telemetry.interceptors()];
  const mode = createModeRequester('txn', {
    ...modeParts,
    requester: { ...modeParts.requester, redactKeys: redact },
    requesterDeps: { ...modeParts.requesterDeps, interceptors },
  });
  const client = createTxnClient(
    {
      ...txn,
      timeoutMs: txn?.timeoutMs ?? timeoutMs,
      redactKeys: redact,
      backoffWeight: txn?.backoffWeight ?? backoffWeight,
    },
    {
      requester: mode.requester,
      oracle: telemetry.ofTimestamps(pd),
      observe: telemetry.ofTransactions(),
      clock,
      random,
      logger,
      safePoint: gcSafePoint(pd, keyspace?.id),
      holdRead: (timestamp) => openReads.hold(timestamp),
      keyspace,
      deletionBounds: parts.deletionBounds,
      confirmApiVersion: modeParts.confirmApiVersion,
      feeds: feeds.sourceOf('txn', mode.requester),
      broadcastStatus: broadcastStatus(pd, rpc, mode.requester.features),
      splitRegions: async (keys, limits) =>
        scatterRegions(pd, clock, (await splitRegionsAt(mode, keys, false, limits)).made, limits),
    },
  );
  return { mode, client };
}

/** The resource groups of a keyspace, or those outside any keyspace. */
function groupSource(groups: ResourceGroups, keyspaceId: number | undefined): ResourceGroupSource {
  return {
    get: async (name, options) => groups.get(name, { keyspaceId }, options),
    acquireTokens: async (requests, client, options) =>
      groups.acquireTokens(requests, { ...client, keyspaceId }, options),
    unitCosts: async (options) => {
      const costs = await groups.unitCosts(options);
      // PD 7.1 has no prices per batch: its base prices cover the whole request.
      return costs.read === undefined ? costs : { readBatch: 0, writeBatch: 0, ...costs };
    },
  };
}

function count(counts: Record<string, number>, name: string): void {
  counts[name] = (counts[name] ?? 0) + 1;
}
