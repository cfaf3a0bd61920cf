import type { Attributes, Meter } from '@opentelemetry/api';
import type { BackoffKind } from '@tikv-client/backoff';
import { StoreLimitError } from '@tikv-client/errors';
import type { RegionErrorKind } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { RpcError } from '@tikv-client/rpc';
import type { Clock } from '@tikv-client/runtime';
import type { RpcInterceptor } from './intercepted.js';
import type { RpcCall } from './rpc-call.js';

/** The request metrics, with client-go's names and labels. Durations are in seconds. */
export interface RequestMetrics {
  /** Measures attempts: `request_seconds`. */
  readonly interceptor: RpcInterceptor;
  readonly onRegionError: (kind: RegionErrorKind, storeId: bigint) => void;
  readonly onBackoff: (kind: BackoffKind, sleptMs: number) => void;
  /** Called when a call that needed more than one attempt has finished. */
  readonly onRetried: (retries: number) => void;
  /** Called when a stale read has finished, with whether the first replica served it. */
  readonly onStaleRead: (hit: boolean) => void;
}

/** Prefix of the metric names. It is client-go's, so that its dashboards also show this client. */
export const metricPrefix = 'tikv_client_go_';
const prefix = metricPrefix;
// client-go's buckets: 20 that double from 0.5 ms. The retry buckets below are also client-go's.
const seconds = {
  unit: 's',
  advice: { explicitBucketBoundaries: Array.from({ length: 20 }, (_, i) => 0.0005 * 2 ** i) },
};
// 64 bytes doubled up to 128 MiB.
const bytes = { unit: 'By', advice: { explicitBucketBoundaries: Array.from({ length: 22 }, (_, i) => 64 * 2 ** i) } };
const retries = { unit: '{retry}', advice: { explicitBucketBoundaries: [1, 2, 3, 4, 8, 16, 32, 64, 128, 256] } };

/** Label values for the gRPC status codes of failed attempts. */
const statusNames: ReadonlyMap<number, string> = new Map([
  [1, 'cancelled'],
  [4, 'deadline_exceeded'],
  [8, 'resource_exhausted'],
  [12, 'unimplemented'],
  [13, 'internal'],
  [14, 'unavailable'],
]);

export function requestMetrics(meter: Meter, clock: Clock): RequestMetrics {
  const requestSeconds = meter.createHistogram(`${prefix}request_seconds`, { ...seconds, description: 'Attempts' });
  const backoffSeconds = meter.createHistogram(`${prefix}backoff_seconds`, {
    ...seconds,
    description: 'Backoff between attempts',
  });
  const retryTimes = meter.createHistogram(`${prefix}request_retry_times`, {
    ...retries,
    description: 'Retries per retried call',
  });
  const regionErrors = meter.createCounter(`${prefix}region_err_total`, { description: 'Region errors' });
  const rpcErrors = meter.createCounter(`${prefix}rpc_err_total`, { description: 'Attempts without a response' });
  const overLimit = meter.createCounter(`${prefix}get_store_limit_token_error`, {
    description: "Attempts rejected by a store's limit of requests in flight",
  });
  const netSeconds = meter.createHistogram(`${prefix}rpc_net_latency_seconds`, {
    ...seconds,
    description: "Attempt latency beyond the store's processing time",
  });
  const forwarded = meter.createCounter(`${prefix}forward_request_counter`, {
    description: 'Attempts forwarded through another store',
  });
  const readBytes = meter.createHistogram(`${prefix}read_request_bytes`, {
    ...bytes,
    description: 'Sizes of read requests and responses',
  });
  const staleBytes = meter.createCounter(`${prefix}stale_read_bytes`, { unit: 'By', description: 'Stale reads' });
  const staleAttempts = meter.createCounter(`${prefix}stale_read_req_counter`, { description: 'Stale reads by zone' });
  const countTraffic = ({ target, command, request, traffic }: RpcCall): void => {
    if (target.crossZone === undefined || traffic === undefined || command.access !== 'read') return;
    const { staleRead, replicaRead } = (request as { readonly context?: Partial<kvrpcpb.Context> }).context ?? {};
    const { sent, received } = traffic;
    const result = target.crossZone ? 'cross-zone' : 'local';
    readBytes.record(sent + received, { type: replicaRead === true ? 'follower' : 'leader', result });
    if (staleRead !== true) return;
    staleAttempts.add(1, { type: result });
    staleBytes.add(sent, { result, direction: 'out' });
    staleBytes.add(received, { result, direction: 'in' });
  };
  const staleReads = meter.createCounter(`${prefix}stale_read_counter`, { description: 'Stale reads' });
  return {
    interceptor: {
      name: 'opentelemetry-metrics',
      async intercept(call, next) {
        const start = clock.monotonic();
        const { storeId, via } = call.target;
        const labels: Attributes = { type: call.command.name, store: storeId.toString() };
        let result = 'ok';
        try {
          const response = await next(call);
          const storeNanos = storeNanosOf(response);
          if (storeNanos > 0) {
            const netMs = Math.max(0, clock.monotonic() - start - storeNanos / 1e6);
            netSeconds.record(netMs / 1000, { store: storeId.toString() });
          }
          return response;
        } catch (error) {
          result = 'fail';
          if (error instanceof StoreLimitError) overLimit.add(1, { address: error.address, store: storeId.toString() });
          const type = error instanceof RpcError ? (statusNames.get(error.status) ?? 'unknown') : 'unknown';
          rpcErrors.add(1, { type, store: storeId.toString() });
          throw error;
        } finally {
          if (via !== undefined) {
            forwarded.add(1, {
              from_store: via.toString(),
              to_store: storeId.toString(),
              type: call.command.name,
              result,
            });
          }
          requestSeconds.record((clock.monotonic() - start) / 1000, labels);
          countTraffic(call);
        }
      },
    },
    onRegionError: (kind, storeId) => regionErrors.add(1, { type: kind, store: storeId.toString() }),
    onBackoff: (kind, sleptMs) => backoffSeconds.record(sleptMs / 1000, { type: kind.name }),
    onStaleRead: (hit) => staleReads.add(1, { result: hit ? 'hit' : 'miss' }),
    onRetried: (count) => retryTimes.record(count),
  };
}

/** The store's reported time from receiving the request to responding, or 0 if it reports none. */
function storeNanosOf(response: unknown): number {
  const { execDetailsV2 } = (response ?? {}) as { readonly execDetailsV2?: kvrpcpb.ExecDetailsV2 | undefined };
  return Number(execDetailsV2?.timeDetailV2?.totalRpcWallTimeNs ?? 0n);
}
