import { defaultKeyspaceName } from '@tikv-client/codec';
import { ConfigError, DeadlineExceededError, InvalidArgumentError, checkOptions, isRecord } from '@tikv-client/errors';
import { createPdClient } from '@tikv-client/pd-client';
import { createStoreRpc } from '@tikv-client/rpc';
import { resolveCall, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import { Connection } from './connection.js';
import type { DiscoveredCluster } from './connection-parts.js';
import { checkSharedDeps } from './deps.js';
import type { ConnectionDeps, SharedDeps } from './deps.js';
import { useKeyspace } from './keyspace/use-keyspace.js';
import { callOptionNames, channelOptions, resolveConnectionOptions, sharedDepNames } from './options.js';
import type { ApiVersion, ConnectionOptions, ResolvedConnectionOptions } from './options.js';
import { fetchApiVersion, resolveApiVersion } from './server-config/api-version.js';
import { probeApiVersion } from './server-config/api-version-probe.js';
import { mappedHttpGet, systemHttpGet } from './server-config/http-get.js';

const depNames = { ...sharedDepNames, telemetry: true } as const;

/**
 * Connects to a TiKV cluster, given options or a connection URL such as `tikv://pd1,pd2?keyspace=shop`.
 * `callOptions` apply only to connecting, and its `timeoutMs` overrides that of `options`.
 *
 * @throws ConfigError for an invalid option, a mismatched API version, or a missing or disabled keyspace
 * @throws ClusterMismatchError if the endpoints belong to different clusters
 * @throws PdError or DeadlineExceededError if no PD member responds in time
 */
export async function connect(
  options: ConnectionOptions | string | URL,
  deps: ConnectionDeps = {},
  callOptions?: CallOptions,
): Promise<Connection> {
  if (isRecord(options) && 'raw' in options) throw new ConfigError('raw', 'must be passed to openRawClient');
  if (isRecord(options) && 'txn' in options) throw new ConfigError('txn', 'must be passed to openTxnClient');
  // A URL's `atomic` parameter expands to `raw`.
  const resolved = resolveConnectionOptions(options, { options: ['raw'], deps: depNames });
  checkSharedDeps(deps, depNames);
  if (deps.telemetry !== undefined && !(isRecord(deps.telemetry) && 'ofRegions' in deps.telemetry))
    throw new ConfigError('deps.telemetry', 'must be the result of createTelemetry() of @tikv-client/telemetry');
  return discoverCluster(resolved, deps, callOptions, (cluster) => new Connection(cluster, resolved, deps));
}

/** Connects to PD, finds the API version and the keyspace, and calls `open`. It closes the PD client if any step fails. */
export async function discoverCluster<Opened>(
  resolved: ResolvedConnectionOptions,
  deps: SharedDeps,
  callOptions: CallOptions | undefined,
  open: (cluster: DiscoveredCluster) => Opened,
): Promise<Opened> {
  checkOptions(callOptions, callOptionNames);
  const { tls, pdClient, timeoutMs, versionCheckTimeoutMs } = resolved;
  const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
  const transport = deps.transport ?? createGrpcTransport({ clock, logger });
  const httpGet = deps.http ?? (deps.transport === undefined ? systemHttpGet(tls) : undefined);
  const http = mappedHttpGet(httpGet, resolved.addressMap);
  const defaultTimeoutMs = Math.max(timeoutMs, resolved.startTimeoutMs);
  const { deadline, signal } = resolveCall(clock, callOptions, defaultTimeoutMs, InvalidArgumentError.of);
  const startTimeoutMs = callOptions?.timeoutMs ?? resolved.startTimeoutMs;
  const pd = await createPdClient(
    { ...pdClient, startTimeoutMs, endpoints: resolved.pd, ...channelOptions(resolved) },
    { transport, clock, random, logger },
    { deadline, signal },
  );
  try {
    let running: ApiVersion | undefined;
    let isUnconfirmedV1 = false;
    if (versionCheckTimeoutMs > 0 && (http !== undefined || resolved.apiVersion === undefined)) {
      const checkLimits = (): { deadline: number; signal: typeof signal } => ({
        deadline: Math.min(deadline, clock.monotonic() + versionCheckTimeoutMs),
        signal,
      });
      // With a custom transport, a client connects even if PD's leader is unreachable. `ApiV1Guard` then checks the
      // version later.
      const stores = await (http === undefined
        ? pd.getAllStores(checkLimits()).catch(noStoresIfLate)
        : pd.getAllStores({ deadline, signal }));
      const limits = checkLimits();
      // Half of the time is kept for the gRPC ports, in case a firewall drops the packets to the status ports.
      const httpMs = Math.max(0, limits.deadline - clock.monotonic()) / 2;
      if (http !== undefined) {
        running = await fetchApiVersion(stores, http, httpMs, { clock, logger, tls: tls !== undefined, signal });
      }
      if (running === undefined) {
        const rpc = createStoreRpc(channelOptions(resolved), { transport, clock, logger: silentLogger });
        running = await probeApiVersion(stores, rpc, limits, logger).finally(() => rpc.close());
      }
      // Only a wrong 'v1' needs a guard. The stores reject the requests that another wrong version would change.
      isUnconfirmedV1 = running === undefined && (resolved.apiVersion ?? 'v1') === 'v1';
    }
    const apiVersion = resolveApiVersion(resolved, running);
    const keyspace =
      apiVersion === 'v2'
        ? await useKeyspace(pd, resolved.keyspace ?? defaultKeyspaceName, { deadline, signal })
        : undefined;
    const environment = { isUnconfirmedV1, http, clock, random, logger, transport };
    return open({ pd, apiVersion, keyspace, environment });
  } catch (error) {
    pd.close();
    throw error;
  }
}

function noStoresIfLate(error: unknown): [] {
  if (error instanceof DeadlineExceededError) return [];
  throw error;
}
