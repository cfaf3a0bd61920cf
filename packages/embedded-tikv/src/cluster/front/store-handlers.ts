import { healthHandlers, HealthStatuses, StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall, StreamHandler, UnaryHandler } from '@tikv-client/transport';
import { ChangeDataService } from '../../cdc/change-data-service.js';
import type { FaultTable } from '../../faults/fault-table.js';
import { BatchStream } from './batch-stream.js';
import { debugHandlers } from './debug-handlers.js';
import { LargeResponses } from './large-responses.js';
import { isForOtherCluster, servedCommands } from '../../command/table.js';
import type { ServedCommand } from '../../command/table.js';
import type { Store } from '../../store/store.js';

/** The running store at `host:port`, if this one can reach it. */
export type FindNeighbour = (address: string) => Store | undefined;

/**
 * The gRPC services of one store: `tikvpb.Tikv` (every command unary, and BatchCommands), `cdcpb.ChangeData` and a
 * part of `debugpb.Debug`. A call of `tikvpb.Tikv` that names another store in its metadata is forwarded to that store.
 */
export function storeHandlers(store: Store, faults: FaultTable, findNeighbour: FindNeighbour): Handlers {
  const unary: Record<string, UnaryHandler> = {};
  const largeResponses = new LargeResponses(store.clock);
  for (const served of servedCommands) {
    if (!served.isIn(store.options.release)) continue;
    unary[served.path] = (request, call) => {
      const host = forwardedHost(call);
      const target = host === undefined ? store : findNeighbour(host);
      if (target === undefined) throw new StatusError(StatusCode.UNAVAILABLE, `${host} cannot be reached from here`);
      return handleUnary(target, served, request, call, largeResponses);
    };
  }
  const batch: StreamHandler = (stream, call) => {
    const host = forwardedHost(call);
    if (host === undefined) return new BatchStream(store, faults, stream);
    const target = findNeighbour(host);
    if (target !== undefined) return new BatchStream(target, faults, stream, () => findNeighbour(host) === target);
    stream.end({ code: StatusCode.UNAVAILABLE, message: `${host} cannot be reached from here` });
    return { onMessage: () => undefined };
  };
  const health = healthHandlers(new HealthStatuses());
  return {
    unary: { ...health.unary, ...debugHandlers(store), ...unary },
    stream: { ...health.stream, ...new ChangeDataService(store).handlers(), '/tikvpb.Tikv/BatchCommands': batch },
  };
}

function forwardedHost({ metadata }: ServerCall): string | undefined {
  return metadata.find(([name]) => name === 'tikv-forwarded-host')?.[1].toString();
}

function handleUnary(
  store: Store,
  served: ServedCommand,
  bytes: Uint8Array,
  call: ServerCall,
  largeResponses: LargeResponses,
): Uint8Array | Promise<Uint8Array> {
  let request: object;
  try {
    request = served.command.request.decode(bytes);
  } catch (error) {
    throw new StatusError(StatusCode.INTERNAL, error instanceof Error ? error.message : 'malformed request');
  }
  if (isForOtherCluster(store, request)) {
    throw new StatusError(StatusCode.INVALID_ARGUMENT, 'the cluster id of the request does not match the TiKV cluster');
  }
  let earlyResponse: object | undefined;
  let onResponse: ((response: object) => void) | undefined;
  served.handle(store, request, (response) => {
    earlyResponse = response;
    onResponse?.(response);
  });
  const encode = (response: object): Uint8Array => served.command.response.encode(response);
  if (earlyResponse !== undefined && !largeResponses.isLarge(earlyResponse)) return encode(earlyResponse);
  return new Promise((resolve, reject) => {
    onResponse = (response) => {
      if (!largeResponses.isLarge(response)) return resolve(encode(response));
      largeResponses.enqueue(() => {
        if (!call.signal.aborted) resolve(encode(response));
      });
    };
    if (earlyResponse !== undefined) onResponse(earlyResponse);
    const onAbort = (): void => reject(new StatusError(StatusCode.CANCELLED, 'the call has ended'));
    if (call.signal.aborted) onAbort();
    else call.signal.addEventListener('abort', onAbort, { once: true });
  });
}
