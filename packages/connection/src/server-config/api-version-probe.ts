import { ClosedError, DeadlineExceededError, ServerError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import { storeEngine } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';
import type { CallLimits, Logger } from '@tikv-client/runtime';
import type { ApiVersion } from '../options.js';
import { callStore } from '../stores/call-stores.js';
import type { StoreAccess } from '../stores/call-stores.js';
import { rowStores } from '../stores/row-stores.js';

const command = commands.RawChecksum;
/** The timeout of the first round of probes. It doubles with each round, so that a slow store can respond. */
const firstRoundMs = 1000;
const pauseMs = 200;

/**
 * Builds a request with the API version `V1TTL`, which no store accepts in a request. A store rejects it before it
 * looks for the region, and names its own API version in the error.
 */
export function probeRequest(): kvrpcpb.RawChecksumRequest {
  return command.request.fromPartial({ context: { apiVersion: kvrpcpb.APIVersion.V1TTL } });
}

export function versionIn({ error, regionError }: kvrpcpb.RawChecksumResponse): ApiVersion | undefined {
  // A store that looked for the region has skipped the version check, so it predates API versions.
  if (regionError?.regionNotFound !== undefined) return 'v1';
  return /\bstorage: (v1|v1ttl|v2),/.exec(error.toLowerCase())?.[1] as ApiVersion | undefined;
}

/** Requests the API version from one store, without retries. */
export async function probeStore(
  rpc: Pick<StoreRpc, 'send'>,
  store: metapb.Store,
  limits: CallLimits,
): Promise<ApiVersion> {
  const version = versionIn(await callStore({ rpc }, store, command, probeRequest(), limits));
  if (version !== undefined) return version;
  const message = 'the store did not report its API version';
  throw new ServerError({ command: command.name, message, address: store.address });
}

/** Probes all stores until one reports the API version. Rejects with `DeadlineExceededError` if none does. */
export async function waitForApiVersion({ pd, rpc, clock }: StoreAccess, limits: CallLimits): Promise<ApiVersion> {
  const { deadline, signal } = limits;
  for (let roundMs = firstRoundMs; ; roundMs *= 2) {
    const stores = await rowStores(pd, limits);
    const round = { deadline: Math.min(deadline, clock.monotonic() + roundMs), signal };
    try {
      return await Promise.any(stores.map(async (store) => probeStore(rpc, store, round)));
    } catch (error) {
      signal?.throwIfAborted();
      const reasons = (error as AggregateError).errors as Error[];
      const closed = reasons.find((reason) => reason instanceof ClosedError);
      if (closed !== undefined) throw closed;
      if (clock.monotonic() + 2 * pauseMs >= deadline) {
        const attempts = reasons.map((reason) => ({ kind: undefined, reason, time: clock.now() }));
        throw new DeadlineExceededError({ what: 'the detection of the API version', attempts });
      }
    }
    await clock.sleep(pauseMs, signal);
  }
}

/** Detects the API version through the stores' gRPC ports. Resolves to `undefined` if no store reports it before the deadline. */
export async function probeApiVersion(
  stores: readonly metapb.Store[],
  rpc: Pick<StoreRpc, 'send'>,
  limits: CallLimits,
  logger: Logger,
): Promise<ApiVersion | undefined> {
  const probe = async (store: metapb.Store): Promise<ApiVersion> => probeStore(rpc, store, limits);
  try {
    return await Promise.any(stores.filter((store) => storeEngine(store) === 'tikv').map(probe));
  } catch (error) {
    limits.signal?.throwIfAborted();
    logger.info('no store reported the API version of the cluster', { error });
    return undefined;
  }
}
