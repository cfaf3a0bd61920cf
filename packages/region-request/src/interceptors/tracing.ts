import type { Context, Span, SpanKind, SpanStatusCode, Tracer } from '@opentelemetry/api';
import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regionErrorKind } from '@tikv-client/region-cache';
import type { Clock } from '@tikv-client/runtime';
import type { RpcInterceptor } from './intercepted.js';
import { storeSpan } from './store-spans.js';
import type { StoreSpan } from './store-spans.js';

// OpenTelemetry's API is imported for its types only, because a second copy of the API would ignore what the
// application has registered through an older version.
const clientKind: SpanKind.CLIENT = 2;
const errorStatus: SpanStatusCode.ERROR = 2;
/** The key of the active span in a context. It is a registered symbol, so that all versions of the API share it. */
const spanKey = Symbol.for('OpenTelemetry Context Key SPAN');

/**
 * Creates a span named `tikv.<command>` for each attempt. Its attributes are `rpc.system`, `rpc.method`,
 * `server.address`, `tikv.store_id`, `tikv.region_id`, `tikv.attempt` and, after a region error, `tikv.region_error`.
 * The phases whose durations the store reports become child spans.
 */
export function tracingInterceptor(tracer: Tracer, clock: Pick<Clock, 'now'>): RpcInterceptor {
  return {
    name: 'opentelemetry',
    async intercept(call, next) {
      const beganAt = clock.now();
      const span = tracer.startSpan(`tikv.${call.command.name}`, {
        kind: clientKind,
        attributes: {
          'rpc.system': 'grpc',
          'rpc.method': call.command.name,
          'server.address': call.target.address,
          'tikv.store_id': call.target.storeId.toString(),
          'tikv.region_id': call.target.regionId.toString(),
          'tikv.attempt': call.attempt,
        },
      });
      try {
        const response = await next(call);
        const reported = storeSpan(detailsIn(response));
        // Children of a suppressed span would start new traces.
        if (reported !== undefined && span.isRecording?.() !== false) record(tracer, reported, beganAt, span);
        const error = regionErrorIn(response);
        if (error !== undefined) {
          const kind = regionErrorKind(error);
          span.setAttribute('tikv.region_error', kind);
          span.setStatus({ code: errorStatus, message: kind });
        }
        return response;
      } catch (error) {
        span.setStatus({ code: errorStatus, message: error instanceof Error ? error.message : String(error) });
        throw error;
      } finally {
        span.end();
      }
    },
  };
}

/** Records a phase and its parts. `beganAt` is the start of the attempt on the wall clock, in milliseconds. */
function record(tracer: Tracer, { name, startMs, endMs, parts }: StoreSpan, beganAt: number, parent: Span): void {
  const span = tracer.startSpan(name, { startTime: beganAt + startMs }, contextOf(new Map([[spanKey, parent]])));
  for (const part of parts) record(tracer, part, beganAt, span);
  span.end(beganAt + endMs);
}

function contextOf(values: ReadonlyMap<symbol, unknown>): Context {
  return {
    getValue: (key) => values.get(key),
    setValue: (key, value) => contextOf(new Map(values).set(key, value)),
    deleteValue: (key) => contextOf(new Map(values).set(key, undefined)),
  };
}

function detailsIn(response: unknown): kvrpcpb.ExecDetailsV2 | undefined {
  return typeof response === 'object' && response !== null && 'execDetailsV2' in response
    ? (response.execDetailsV2 as kvrpcpb.ExecDetailsV2 | undefined)
    : undefined;
}

function regionErrorIn(response: unknown): errorpb.Error | undefined {
  return typeof response === 'object' && response !== null && 'regionError' in response
    ? (response.regionError as errorpb.Error | undefined)
    : undefined;
}
