import { ConfigError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import { storeEngine } from '@tikv-client/region-cache';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { StoreRpc } from '@tikv-client/rpc';
import type { CallLimits, Logger } from '@tikv-client/runtime';
import type { ApiVersion } from '../options.js';
import { callStore } from '../stores/call-stores.js';

const command = commands.RawChecksum;

/**
 * Builds a request with the API version `V1TTL`, which no store accepts in a request. A store rejects it before it
 * looks for the region, and names its own API version in the error.
 */
function probeRequest(): kvrpcpb.RawChecksumRequest {
  return command.request.fromPartial({ context: { apiVersion: kvrpcpb.APIVersion.V1TTL } });
}

function versionIn({ error, regionError }: kvrpcpb.RawChecksumResponse): ApiVersion | undefined {
  // A store that looked for the region has skipped the version check, so it predates API versions.
  if (regionError?.regionNotFound !== undefined) return 'v1';
  return /\bstorage: (v1|v1ttl|v2),/.exec(error.toLowerCase())?.[1] as ApiVersion | undefined;
}

/** Detects the API version through the stores' gRPC ports. Resolves to `undefined` if no store reports it before the deadline. */
export async function probeApiVersion(
  stores: readonly metapb.Store[],
  rpc: Pick<StoreRpc, 'send'>,
  limits: CallLimits,
  logger: Logger,
): Promise<ApiVersion | undefined> {
  const probe = async (store: metapb.Store): Promise<ApiVersion> => {
    const version = versionIn(await callStore({ rpc }, store, command, probeRequest(), limits));
    if (version === undefined) throw new Error(`store ${store.id} did not report its API version`);
    return version;
  };
  try {
    return await Promise.any(stores.filter((store) => storeEngine(store) === 'tikv').map(probe));
  } catch (error) {
    limits.signal?.throwIfAborted();
    logger.info('no store reported the API version of the cluster', { error });
    return undefined;
  }
}

/**
 * Holds back the requests of a client that assumes API v1 because it could not detect the version when it connected,
 * until a store has confirmed that version. This is needed because an API v2 store accepts v1 transactions on keys that
 * begin with `m` or `t`, and stores them outside every keyspace.
 */
export function apiV1Guard(): RpcInterceptor {
  let running: ApiVersion | undefined;
  return {
    name: 'api-v1-guard',
    async intercept(call, next) {
      if (running === undefined) {
        const probe = { ...call, command: command as typeof call.command, request: probeRequest() };
        const response = (await next(probe)) as kvrpcpb.RawChecksumResponse;
        const { regionError } = response;
        running ??= versionIn(response);
        if (running === undefined && regionError !== undefined)
          return call.command.response.fromPartial({ regionError });
      }
      if (running === 'v1' || running === 'v1ttl') return next(call);
      const found = running === undefined ? 'the stores do not report theirs' : "the cluster runs 'v2'";
      throw new ConfigError(
        'apiVersion',
        `is 'v1' because it could not be detected, but ${found}; set it, and connect again`,
      );
    },
  };
}
