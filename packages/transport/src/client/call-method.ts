import type { Method } from '@tikv-client/wire';
import { StatusCode } from '@tikv-client/http2';
import type { Channel, RpcOptions } from '@tikv-client/http2';
import { errorOfStatus } from '@tikv-client/http2/building-blocks';

/**
 * Makes a unary call, encoding the request and decoding the response.
 * @throws `StatusError` if the call fails. `status.unsent` is true if the server is known not to have processed it.
 * @throws `WireError` if the response cannot be decoded.
 * @throws `signal.reason` if the call is aborted.
 */
export function callMethod<Req, Res>(
  channel: Channel,
  { path, request, response }: Method<Req, Res>,
  message: Req,
  options: RpcOptions,
): Promise<Res> {
  return new Promise((resolve, reject) => {
    channel.unary(path, request.encode(message), options, (failure, bytes) => {
      if (bytes === undefined) {
        const status = failure ?? {
          code: StatusCode.INTERNAL,
          message: 'the call returned neither a response nor a status',
        };
        const aborted = status.code === StatusCode.CANCELLED && options.signal?.aborted === true;
        reject(aborted ? options.signal?.reason : errorOfStatus(status));
        return;
      }
      try {
        resolve(response.decode(bytes));
      } catch (error) {
        reject(error);
      }
    });
  });
}
