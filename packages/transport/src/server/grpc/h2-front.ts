import { EventEmitter } from 'node:events';
import type { ServerHttp2Session, ServerHttp2Stream } from 'node:http2';
import { TLSSocket } from 'node:tls';
import { Server as GrpcServer, ServerCredentials } from '@grpc/grpc-js';
import type { Handlers } from '@tikv-client/http2';
import { clientNameOf, maskPeerCertificate } from '@tikv-client/http2/building-blocks';
import type { Http2Front, ServingDeps, ResolvedServerOptions } from '@tikv-client/http2/building-blocks';
import { createDispatcher, registerPaths } from './dispatch.js';

/** Creates an `Http2Front` that serves gRPC with grpc-js. */
export function createGrpcJsFront(handlers: Handlers, options: ResolvedServerOptions, deps: ServingDeps): Http2Front {
  const server = new GrpcServer({
    interceptors: [createDispatcher(handlers, deps)],
    'grpc.enable_channelz': 0,
    'grpc.max_send_message_length': -1,
    'grpc.max_receive_message_length': options.maxReceiveBytes,
    'grpc.max_concurrent_streams': options.maxConcurrentStreams,
    'grpc.keepalive_time_ms': options.keepaliveTimeMs,
    'grpc.keepalive_timeout_ms': options.keepaliveTimeoutMs,
  });
  registerPaths(server, handlers);
  widenStreamWindows(server, options);
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  for (const http2Server of http2ServersOf(server)) {
    guardStreams(http2Server, deps);
    http2Server.on('session', (session: ServerHttp2Session) => watchSession(session, options, deps));
    http2Server.on('sessionError', (error: unknown) => deps.logger.debug('an HTTP/2 session failed', { error }));
  }
  return {
    inject: (connection) => {
      if (connection instanceof TLSSocket) maskPeerCertificate(connection, clientNameOf(connection));
      injector.injectConnection(connection);
    },
    drain: () => injector.destroy(),
    close: () => {},
  };
}

/**
 * Catches exceptions from grpc-js's stream handler. It responds to unknown methods and content types without checking
 * that the stream is still open, so a peer that resets streams quickly could crash the process.
 */
function guardStreams(http2Server: EventEmitter, { logger }: ServingDeps): void {
  const listeners = http2Server.listeners('stream');
  http2Server.removeAllListeners('stream');
  http2Server.on('stream', (stream: ServerHttp2Stream, ...rest: unknown[]) => {
    // Stream errors are handled on 'close'. Without a listener, they would crash the process.
    stream.on('error', () => {});
    if (stream.destroyed) return;
    try {
      for (const listener of listeners) Reflect.apply(listener, http2Server, [stream, ...rest]);
    } catch (error) {
      logger.warn('a stream failed before its call began', { error });
      stream.destroy();
    }
  });
}

/**
 * Enforces the timeout for the peer's SETTINGS. Once they arrive, enlarges the connection's flow-control window to the
 * size of a stream's.
 */
function watchSession(session: ServerHttp2Session, options: ResolvedServerOptions, { clock }: ServingDeps): void {
  const timer = clock.setTimer(options.handshakeTimeoutMs, () => session.destroy());
  session.once('close', () => timer.cancel());
  session.once('remoteSettings', () => {
    timer.cancel();
    if (!session.destroyed) session.setLocalWindowSize(options.windowBytes);
  });
}

/**
 * Sets the streams' flow-control window through grpc-js's internals, because grpc-js 1.14 has no server option for it.
 * The default of 64 KiB caps an upload at one window per round trip. If the internals differ from what this code
 * expects, the default stays.
 */
function widenStreamWindows(server: GrpcServer, options: ResolvedServerOptions): void {
  const common: unknown = Reflect.get(server, 'commonServerOptions');
  if (typeof common !== 'object' || common === null) return;
  const settings = { maxConcurrentStreams: options.maxConcurrentStreams, initialWindowSize: options.windowBytes };
  Object.assign(common, { settings });
}

function http2ServersOf(server: GrpcServer): EventEmitter[] {
  const servers: unknown = Reflect.get(server, 'http2Servers');
  if (!(servers instanceof Map)) return [];
  return [...servers.keys()].filter((key) => key instanceof EventEmitter);
}
