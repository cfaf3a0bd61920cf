import { ServerInterceptingCall } from '@grpc/grpc-js';
import type { Server as GrpcServer, ServerInterceptingCallInterface, ServerInterceptor } from '@grpc/grpc-js';
import type { Clock } from '@tikv-client/runtime';
import { commonName } from '@tikv-client/http2';
import type { Handlers, Metadata, Status } from '@tikv-client/http2';
import { StreamServing, UnaryServing } from '@tikv-client/http2/building-blocks';
import type { ServedCall, ServerWire, ServingDeps } from '@tikv-client/http2/building-blocks';
import { Reading } from '../../protocol/reading.js';
import { asBuffer, fromGrpcMetadata } from '../../protocol/grpc-metadata.js';
import { toGrpcMetadata } from '../../protocol/to-grpc-metadata.js';

/**
 * Creates an interceptor that serves calls before grpc-js wraps them in object streams. That avoids a `Duplex` and its
 * ticks for each message.
 */
export function createDispatcher(handlers: Handlers, deps: ServingDeps): ServerInterceptor {
  const unary = new Map(Object.entries(handlers.unary ?? {}));
  const stream = new Map(Object.entries(handlers.stream ?? {}));
  return ({ path }, call) =>
    new ServerInterceptingCall(call, {
      start: () => {
        const onUnary = unary.get(path);
        if (onUnary !== undefined) {
          drive(call, deps.clock, (wire) => new UnaryServing(path, wire, deps, onUnary));
          return;
        }
        const onStream = stream.get(path);
        if (onStream === undefined) return;
        drive(call, deps.clock, (wire) => {
          const serving = new StreamServing(path, wire, deps);
          serving.open(onStream);
          return serving;
        });
      },
    });
}

/** Registers the paths with grpc-js, which responds to all others with UNIMPLEMENTED. */
export function registerPaths(server: GrpcServer, handlers: Handlers): void {
  const unreachable = () => {
    throw new Error('the interceptor serves every call');
  };
  for (const path of Object.keys(handlers.unary ?? {})) server.register(path, unreachable, asBuffer, same, 'unary');
  for (const path of Object.keys(handlers.stream ?? {})) server.register(path, unreachable, asBuffer, same, 'bidi');
}

function drive(call: ServerInterceptingCallInterface, clock: Clock, open: (wire: ServerWire) => ServedCall): void {
  let served: ServedCall | undefined;
  let wire: GrpcWire | undefined;
  call.start({
    onReceiveMetadata: (metadata) => {
      wire = new GrpcWire(call, metadata, clock);
      served = open(wire);
      wire.read();
    },
    onReceiveMessage: (message: Buffer) => {
      served?.onMessage(message);
      wire?.read();
    },
    onReceiveHalfClose: () => served?.onHalfClose(),
    onCancel: () => served?.onCancel(),
  });
}

class GrpcWire implements ServerWire {
  readonly #call: ServerInterceptingCallInterface;
  readonly #received: ReturnType<typeof toGrpcMetadata>;
  readonly #clock: Clock;
  readonly #reading: Reading;
  readonly clientName: string | undefined;

  constructor(call: ServerInterceptingCallInterface, received: ReturnType<typeof toGrpcMetadata>, clock: Clock) {
    this.#call = call;
    this.#received = received;
    this.#clock = clock;
    this.#reading = new Reading(call);
    // Read it now, because it is unavailable once the connection has closed.
    const { sslPeerCertificate: certificate } = call.getAuthContext();
    this.clientName = certificate === undefined ? undefined : commonName(certificate);
  }

  get peer(): string {
    return this.#call.getPeer();
  }

  get deadline(): number {
    const wall = Number(this.#call.getDeadline());
    return wall === Infinity ? Infinity : this.#clock.monotonic() + (wall - this.#clock.now());
  }

  metadata(): Metadata {
    return fromGrpcMetadata(this.#received);
  }

  read(): void {
    this.#reading.next();
  }

  hold(): void {
    this.#reading.hold();
  }

  release(): void {
    this.#reading.release();
  }

  sendMetadata(metadata: Metadata): void {
    this.#call.sendMetadata(toGrpcMetadata(metadata));
  }

  sendMessage(message: Uint8Array, written: () => void): void {
    this.#call.sendMessage(message, written);
  }

  sendStatus({ code, message, metadata }: Status): void {
    this.#call.sendStatus({
      code,
      details: message,
      metadata: metadata === undefined ? null : toGrpcMetadata(metadata),
    });
  }
}

function same(bytes: Buffer): Uint8Array {
  return bytes;
}
