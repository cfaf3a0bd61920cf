import { ConfigError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from '@tikv-client/region-request';
import { silentLogger } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import type { ApiVersion } from '../options.js';
import type { StoreAccess } from '../stores/call-stores.js';
import { rowStores } from '../stores/row-stores.js';
import { probeApiVersion, probeRequest, versionIn, waitForApiVersion } from './api-version-probe.js';

/** The longest wait for a store. Some calls have an hour for their work, and should not spend it here. */
const confirmMs = 30_000;
const singleProbeMs = 1000;

/**
 * Holds back the calls of an API v1 client that could not detect the version when it connected, until a store has
 * confirmed that version. An API v2 store accepts v1 transactions on keys that begin with `m` or `t`, and stores them
 * outside every keyspace. Feeds, compactions and PD accept any range.
 */
export interface ApiV1Guard {
  /** Guards the requests to regions. */
  readonly interceptor: RpcInterceptor;
  /** Waits until a store reports the version. Rejects with `ConfigError` if that is not API v1. */
  readonly confirm: (limits: CallLimits) => Promise<void>;
  /** Like `confirm`, but resolves if no store responds. It suits harmless calls that must work during an outage. */
  readonly confirmIfReachable: (limits: CallLimits) => Promise<void>;
}

export function createApiV1Guard(access: StoreAccess): ApiV1Guard {
  const { pd, rpc, clock } = access;
  let running: ApiVersion | undefined;
  return {
    interceptor: {
      name: 'api-v1-guard',
      async intercept(call, next) {
        if (running === undefined) {
          const probe = { ...call, command: commands.RawChecksum as typeof call.command, request: probeRequest() };
          const response = (await next(probe)) as kvrpcpb.RawChecksumResponse;
          const { regionError } = response;
          running ??= versionIn(response);
          if (running === undefined && regionError !== undefined)
            return call.command.response.fromPartial({ regionError });
        }
        assertV1(running);
        return next(call);
      },
    },
    async confirm({ deadline, signal }) {
      const limits = { deadline: Math.min(deadline, clock.monotonic() + confirmMs), signal };
      running ??= await waitForApiVersion(access, limits);
      assertV1(running);
    },
    async confirmIfReachable(limits) {
      if (running === undefined) {
        const stores = await rowStores(pd, limits);
        const now = clock.monotonic();
        const deadline = now + Math.min(singleProbeMs, (limits.deadline - now) / 2);
        const found = await probeApiVersion(stores, rpc, { deadline, signal: limits.signal }, silentLogger);
        running ??= found;
      }
      if (running !== undefined) assertV1(running);
    },
  };
}

function assertV1(running: ApiVersion | undefined): void {
  if (running === 'v1' || running === 'v1ttl') return;
  const found = running === undefined ? 'the stores do not report theirs' : "the cluster runs 'v2'";
  throw new ConfigError(
    'apiVersion',
    `is 'v1', which no store confirmed when the client connected, and ${found}; set the right version, and connect again`,
  );
}
