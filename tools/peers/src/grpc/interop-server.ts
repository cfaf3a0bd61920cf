import { createGrpcListener, StatusCode, StatusError } from '@tikv-client/transport';
import type { GrpcImplementation, Server, ServerTls } from '@tikv-client/transport';

/** Serves the methods that the grpc-go client in `programs/grpc/go` calls, with our implementation. */
export function serveInterop(implementation: GrpcImplementation, tls: ServerTls | undefined): Promise<Server> {
  return createGrpcListener({ implementation }).listen(
    {
      unary: {
        '/peers.Interop/Echo': (request) => request,
        '/peers.Interop/Never': () => new Promise(() => {}),
        '/peers.Interop/Fail': (request, call) => {
          call.sendMetadata([['x-initial', 'i']]);
          const given = call.metadata.find(([name]) => name === 'x-blob-bin')?.[1] ?? '';
          throw new StatusError(StatusCode.FAILED_PRECONDITION, Buffer.from(request).toString(), [
            ['x-trailer', 't'],
            ['x-back-bin', given],
          ]);
        },
      },
      stream: {
        '/peers.Interop/Bidi': (stream) => ({
          onMessage: (message) => void stream.send(message),
          onHalfClose: () => stream.end(),
        }),
        '/peers.Interop/Collect': (stream) => {
          const parts: Uint8Array[] = [];
          return {
            onMessage: (message) => void parts.push(message),
            onHalfClose: () => {
              stream.send(Buffer.concat(parts));
              stream.end();
            },
          };
        },
      },
      http: ({ url }) => ({ status: 200, body: url }),
    },
    { address: '127.0.0.1:0', tls, maxReceiveBytes: 64 * 1024 * 1024 },
  );
}
