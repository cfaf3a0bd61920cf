import type { Codec, Method } from '@tikv-client/wire';
import { StatusCode, StatusError } from '@tikv-client/http2';
import type { ServerCall, UnaryHandler } from '@tikv-client/http2';

/** Creates a unary handler that decodes the request, calls `run` and encodes its result. */
export function methodHandler<Req, Res>(
  { request, response }: Pick<Method<Req, Res>, 'request' | 'response'>,
  run: (request: Req, call: ServerCall) => Res | Promise<Res>,
): UnaryHandler {
  const finish = (result: Res) => response.encode(result);
  return (bytes, call) => {
    const result = run(decodeRequest(request, bytes), call);
    return result instanceof Promise ? result.then(finish) : finish(result);
  };
}

/** Decodes a request. Throws a `StatusError` with code INTERNAL if it is malformed, as gRPC servers do. */
export function decodeRequest<Req>(codec: Pick<Codec<Req>, 'decode'>, bytes: Uint8Array): Req {
  try {
    return codec.decode(bytes);
  } catch (thrown) {
    const reason = thrown instanceof Error ? thrown.message : String(thrown);
    throw new StatusError(StatusCode.INTERNAL, `error unmarshalling request: ${reason}`);
  }
}
