import { ClosedError, DeletionBounds } from '@tikv-client/errors';
import type { Keyspace, PdClient, ResourceGroups } from '@tikv-client/pd-client';
import { ResourceControl } from '@tikv-client/resource-control';
import type { ResourceGroupSource } from '@tikv-client/resource-control';
import { createStoreRpc } from '@tikv-client/rpc';
import type { StoreRpc } from '@tikv-client/rpc';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalTransport } from '@tikv-client/transport';
import type { ConnectionDeps } from './deps.js';
import { ClientFeeds } from './feed/client-feeds.js';
import { healthFeedbackQuery } from './health/health-feedback-query.js';
import { OpenReads } from './history/open-reads.js';
import { mixedDataWarning } from './mode/mixed-data-warning.js';
import { createModeRequester } from './mode/mode-requester.js';
import type { ModeParts, ModeRequester } from './mode/mode-requester.js';
import { channelOptions } from './options.js';
import type { ApiVersion, ResolvedConnectionOptions } from './options.js';
import { createApiV1Guard } from './server-config/api-v1-guard.js';
import type { ApiV1Guard } from './server-config/api-v1-guard.js';

interface Environment {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Number of retries by cause, since the client was created. */
export interface RetryCounts {
  readonly regionErrors: Readonly<Record<string, number>>;
  readonly backoffs: Readonly<Record<string, number>>;
}

/** A cluster whose PD is connected, with the dependencies that reached it. */
export interface DiscoveredCluster {
  readonly pd: PdClient;
  readonly apiVersion: ApiVersion;
  readonly keyspace: Keyspace | undefined;
  readonly environment: Environment & {
    readonly transport: MinimalTransport;
    readonly http?: ConnectionDeps['http'];
    /** Set if no store confirmed API v1. */
    readonly isUnconfirmedV1?: boolean;
  };
}

/** A client whose calls a draining connection waits for. */
export interface Drainable {
  readonly inFlight: number;
}

/** Something that the connection closes before its sockets. */
export interface Closable {
  close(): Promise<void>;
}

/** The components of one connection. `Connection` closes them. */
export interface ConnectionParts extends Environment {
  readonly pd: PdClient;
  readonly keyspace: Keyspace | undefined;
  readonly options: ResolvedConnectionOptions;
  readonly rpc: StoreRpc;
  readonly http: ConnectionDeps['http'];
  readonly modeParts: ModeParts;
  readonly rawMode: ModeRequester;
  readonly resourceControl: ResourceControl | undefined;
  readonly telemetry: ConnectionDeps['telemetry'];
  readonly feeds: ClientFeeds;
  readonly retries: RetryCounts;
  readonly openReads: OpenReads;
  readonly apiGuard: ApiV1Guard | undefined;
  readonly deletionBounds: DeletionBounds;
  /** The requester of each transactional client. */
  readonly txnModes: Map<Drainable & Closable, ModeRequester>;
  readonly admins: Set<Drainable>;
  /** The running garbage collectors. */
  readonly collectors: Set<Closable>;
}

export function createConnectionParts(
  { pd, apiVersion, keyspace, environment: given }: DiscoveredCluster,
  options: ResolvedConnectionOptions,
  { interceptors = [], telemetry }: Pick<ConnectionDeps, 'interceptors' | 'telemetry'>,
): ConnectionParts {
  const { clock, random, logger, transport, http, isUnconfirmedV1 } = given;
  const { attemptTimeoutMs, maxBackoffMs, backoffWeight, forwarding, redactKeys, timeoutMs } = options;
  const { requestSource, resourceGroup, zone } = options;
  const environment = { clock, random, logger };
  const rpc = createStoreRpc({ ...options.rpc, ...channelOptions(options) }, { transport, clock, logger });
  const resourceControl =
    options.resourceControl === true
      ? new ResourceControl({ groups: groupSource(pd.resourceGroups, keyspace?.id), ...environment })
      : undefined;
  const retries = { regionErrors: {}, backoffs: {} };
  const apiGuard = isUnconfirmedV1 === true ? createApiV1Guard({ pd, rpc, clock }) : undefined;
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
      loader: telemetry?.ofRegions(pd) ?? pd,
      probe: async (address, deadline) => rpc.liveness(address, deadline),
      askHealth: healthFeedbackQuery(rpc, clock),
    },
    requesterDeps: {
      ...environment,
      rpc,
      tracer: telemetry?.requestTracer,
      meter: telemetry?.meter,
      // Resource control is the outermost interceptor, so that the others see the priority and penalty that it adds.
      interceptors: [resourceControl, ...interceptors, apiGuard?.interceptor].filter((layer) => layer !== undefined),
      admission: resourceControl,
      onRegionError: (kind) => count(retries.regionErrors, kind),
      onBackoff: (kind) => count(retries.backoffs, kind.name),
    },
  };
  const rawMode = createModeRequester('raw', modeParts);
  const feedDeps = { ...environment, transport, telemetry, apiGuard, closing: rawMode.cache.closing };
  const feeds = new ClientFeeds({ pd, keyspace, timeoutMs, ...channelOptions(options), ...feedDeps });
  const created = { rpc, modeParts, rawMode, resourceControl, telemetry, feeds, retries, apiGuard };
  const deletionBounds = new DeletionBounds(options.strictDeleteBounds === true, 'TIKV_UNDEFINED_BOUND');
  return {
    ...environment,
    pd,
    keyspace,
    options,
    http,
    ...created,
    deletionBounds,
    openReads: new OpenReads(),
    txnModes: new Map(),
    admins: new Set(),
    collectors: new Set(),
  };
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

/** @throws ClosedError once the connection rejects new calls */
export function assertOpen({ rawMode }: ConnectionParts): void {
  if (rawMode.cache.closing.aborted) throw new ClosedError('client');
}
