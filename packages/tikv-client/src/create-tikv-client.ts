import { defaultKeyspaceName } from '@tikv-client/codec';
import { DeadlineExceededError, InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import { createPdClient } from '@tikv-client/pd-client';
import { createStoreRpc } from '@tikv-client/rpc';
import type { CallOptions } from '@tikv-client/runtime';
import { resolveCall, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import { checkClientDeps } from './deps.js';
import type { TikvClientDeps } from './deps.js';
import { useKeyspace } from './keyspace/use-keyspace.js';
import type { ApiVersion, TikvClientOptions } from './options.js';
import { callOptionNames, connectionOptions, resolveTikvClientOptions } from './options.js';
import { fetchApiVersion, resolveApiVersion } from './server-config/api-version.js';
import { probeApiVersion } from './server-config/api-version-probe.js';
import { mappedHttpGet, systemHttpGet } from './server-config/http-get.js';
import { TikvClient } from './tikv-client.js';

/**
 * Connects to a TiKV cluster, given options or a connection URL such as `tikv://pd1,pd2?keyspace=shop`.
 * `callOptions` apply only to connecting, and its `timeoutMs` overrides that of `options`.
 *
 * @example
 * ```ts
 * await using client = await createTikvClient({ pd: '127.0.0.1:2379' });
 * await client.runTransaction(async (txn) => txn.put('greeting', 'hello'));
 * ```
 *
 * @throws ConfigError for an invalid option, a mismatched API version, or a missing or disabled keyspace
 * @throws ClusterMismatchError if the endpoints belong to different clusters
 * @throws PdError or DeadlineExceededError if no PD member responds in time
 */
export async function createTikvClient(
  options: TikvClientOptions | string | URL,
  deps: TikvClientDeps = {},
  callOptions?: CallOptions,
): Promise<TikvClient> {
  const resolved = resolveTikvClientOptions(options);
  checkClientDeps(deps);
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
    { ...pdClient, startTimeoutMs, endpoints: resolved.pd, ...connectionOptions(resolved) },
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
        const rpc = createStoreRpc(connectionOptions(resolved), { transport, clock, logger: silentLogger });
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
    const allDeps = { ...deps, isUnconfirmedV1, http, clock, random, logger, transport };
    return new TikvClient(pd, apiVersion, keyspace, resolved, allDeps);
  } catch (error) {
    pd.close();
    throw error;
  }
}

function noStoresIfLate(error: unknown): [] {
  if (error instanceof DeadlineExceededError) return [];
  throw error;
}
