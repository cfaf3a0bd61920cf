import { ConfigError } from '@tikv-client/errors';
import type { metapb } from '@tikv-client/kvproto';
import { storeEngine } from '@tikv-client/region-cache';
import { followSignals, runWithin } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { ApiVersion } from '../options.js';
import type { HttpGet } from './http-get.js';

/** The API version in a store's configuration (`GET /config`), or `undefined` if it has none. */
export function apiVersionOf(config: string): ApiVersion | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(config);
  } catch {
    return undefined;
  }
  const storage = (parsed as { storage?: Record<string, unknown> } | null)?.storage;
  const version = storage?.['api-version'];
  if (version === 2) return 'v2';
  if (version === 1) return storage?.['enable-ttl'] === true ? 'v1ttl' : 'v1';
  return undefined;
}

/**
 * Queries the status ports of all TiKV stores in parallel, and uses the first response, as all stores of a cluster run
 * the same API version. Resolves to `undefined` if none responds in time.
 */
export async function fetchApiVersion(
  stores: readonly metapb.Store[],
  get: HttpGet,
  timeoutMs: number,
  deps: {
    readonly clock: Clock;
    readonly logger: Logger;
    readonly tls: boolean;
    readonly signal?: AbortSignal | undefined;
  },
): Promise<ApiVersion | undefined> {
  const { clock, logger, tls, signal } = deps;
  // Cancels the other requests after the first response.
  const done = new AbortController();
  const query = (running: AbortSignal): Promise<ApiVersion> => {
    const requestSignal = followSignals(running, done.signal).signal;
    return Promise.any(
      stores
        .filter((store) => store.statusAddress !== '' && storeEngine(store) === 'tikv')
        .map(async (store) => {
          const config = await get(`${tls ? 'https' : 'http'}://${store.statusAddress}/config`, requestSignal);
          const version = apiVersionOf(config);
          if (version === undefined) throw new Error("the store's configuration has no API version");
          return version;
        }),
    );
  };
  try {
    const limits = { deadline: clock.monotonic() + timeoutMs, signal };
    return await runWithin(query, clock, limits, () => new Error('timed out'));
  } catch (error) {
    signal?.throwIfAborted();
    logger.info('could not read the API version from a status port', { error });
    return undefined;
  } finally {
    done.abort();
  }
}

/** The API version to use. Throws `ConfigError` if the configured version differs from the detected one. */
export function resolveApiVersion(
  {
    apiVersion: wanted,
    keyspace,
  }: { readonly apiVersion?: ApiVersion | undefined; readonly keyspace?: string | undefined },
  running: ApiVersion | undefined,
): ApiVersion {
  if (wanted !== undefined && running !== undefined && wanted !== running) {
    // A keyspace in a connection URL implies API v2, so the user may never have set `apiVersion`.
    const hint = keyspace === undefined ? '' : ', which has no keyspaces; omit the keyspace, or use an API v2 cluster';
    throw new ConfigError('apiVersion', `is '${wanted}', but the cluster runs '${running}'${hint}`);
  }
  return wanted ?? running ?? 'v1';
}
