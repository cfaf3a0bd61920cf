import { description } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Handlers, HttpRequestHead, HttpResponse, ServerStreamHandlers, Status } from '@tikv-client/transport';
import { ReadTurns } from '../server/read-turns.js';
import { JsonResponseWriter } from './json-response-writer.js';
import { gatewayRoutes } from './gateway-routes.js';
import { callOf, fromGrpc, httpStatus, json, statusOf } from './http-call.js';
import { firstOf, isUnreadable, messagesOf, untilBroken } from './request-messages.js';
import { StreamResponses } from './stream-responses.js';
import { timeExceeded, TimeLimit } from './time-limit.js';

export interface GatewayOptions {
  readonly clock: Pick<Clock, 'nextTurn' | 'setTimer'>;
  /** The maximum size of a gRPC request message. */
  readonly maxReceiveBytes: number;
}

/** A request whose body may be streamed. Each string of a streamed body holds complete JSON values. */
export interface GatewayRequest extends HttpRequestHead {
  readonly body: Uint8Array | AsyncIterable<string>;
  readonly signal: AbortSignal;
}

export type JsonGateway = (request: GatewayRequest) => Promise<HttpResponse>;

/**
 * etcd's JSON gateway, which serves the gRPC services under `/v3/` with one POST per call. Streams return one object
 * per line.
 */
export function jsonGateway(
  { unary = {}, stream = {} }: Handlers,
  { clock, maxReceiveBytes }: GatewayOptions,
): JsonGateway {
  const turns = new ReadTurns(clock);
  const writer = new JsonResponseWriter(turns);
  return async (request) => {
    const path = gatewayRoutes[new URL(request.url, 'http://member').pathname];
    if (path === undefined) return errorResponse({ code: StatusCode.NOT_FOUND, message: 'Not Found' });
    if (methodOf(request) !== 'POST')
      return errorResponse({ code: StatusCode.UNIMPLEMENTED, message: 'Method Not Allowed' });
    const [requestName, responseName] = description.methods[path]!;
    let limit: TimeLimit | undefined;
    try {
      limit = TimeLimit.of(request, clock);
      const call = callOf(path, limit === undefined ? request : { ...request, signal: limit.signal });
      const texts = request.body instanceof Uint8Array ? [Buffer.from(request.body).toString()] : request.body;
      const messages = messagesOf(texts, requestName, maxReceiveBytes, () => turns.next());
      const handler = unary[path];
      if (handler !== undefined) {
        const pending = handler(await firstOf(messages), call);
        const response = await (limit === undefined ? pending : Promise.race([pending, limit.expired]));
        limit?.cancel();
        return { status: 200, headers: fromGrpc, body: writer.message(response, responseName) };
      }
      const isSingleRequest = path.endsWith('/Snapshot') || path.endsWith('/Observe');
      const requests = isSingleRequest ? [await firstOf(messages)] : untilBroken(messages);
      const responses = new StreamResponses(responseName, writer);
      const handlers = stream[path]!(responses, call);
      responses.onDrain = () => handlers.onDrain?.();
      limit?.expired.catch(() => responses.end(timeExceeded));
      deliver(requests, handlers, responses).catch((error: unknown) => responses.end(statusOf(error)));
      return await responses.respond(request.signal, () => {
        limit?.cancel();
        handlers.onClose?.();
      });
    } catch (error) {
      limit?.cancel();
      return errorResponse(errorStatusOf(error));
    }
  };
}

/** Passes requests to a streaming handler, with backpressure on a client that does not read its responses. */
async function deliver(
  messages: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  handlers: ServerStreamHandlers,
  responses: StreamResponses,
): Promise<void> {
  for await (const message of messages) {
    await handlers.onMessage(message);
    await responses.capacity();
  }
  handlers.onHalfClose?.();
}

/** As in grpc-gateway, a form POST may override its method with a header. */
function methodOf({ method, headers }: HttpRequestHead): string {
  const isForm = method === 'POST' && headers['content-type'] === 'application/x-www-form-urlencoded';
  const other = headers['x-http-method-override'] ?? '';
  return isForm && other !== '' ? other.toUpperCase() : method;
}

function errorResponse({ code, message }: Pick<Status, 'code' | 'message'>): HttpResponse {
  const headers = code === StatusCode.UNAUTHENTICATED ? { ...json, 'www-authenticate': message } : json;
  return { status: httpStatus(code), headers, body: JSON.stringify({ code, message }) };
}

function errorStatusOf(error: unknown): Pick<Status, 'code' | 'message'> {
  if (isUnreadable(error)) return { code: StatusCode.INVALID_ARGUMENT, message: error.message };
  return statusOf(error);
}
