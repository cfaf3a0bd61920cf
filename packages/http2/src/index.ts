// gRPC channels and servers for Node, on a built-in HTTP/2 implementation.
export type {
  Channel,
  ChannelOptions,
  ChannelState,
  ChannelTls,
  ClientStream,
  RpcOptions,
  StreamHandlers,
  Transport,
  UnaryDone,
} from './client/channel.js';
export { createHttp2Transport } from './client/http2-transport.js';
export type { TransportDeps } from './client/http2-transport.js';
export type { Lookup } from './client/lookup.js';
export { formatAddress, parseAddress } from './protocol/address.js';
export type { HostPort } from './protocol/address.js';
export type { Metadata, MetadataInit } from './protocol/metadata.js';
export type { TlsLimits } from './protocol/renewed-tls.js';
export { StatusError } from './protocol/status-error.js';
export type { StatusFailure } from './protocol/status-error.js';
export { StatusCode, describeStatus } from './protocol/status.js';
export type { Status } from './protocol/status.js';
export { handOver } from './protocol/hand-over.js';
export { isValidForHost } from './tls/host-names.js';
export { commonName } from './tls/common-names.js';
export { createHttp2Listener } from './server/http2/http2-listener.js';
export type { PortListenerDeps } from './server/port/port-server.js';
export type {
  CloseOptions,
  Handlers,
  HttpHandler,
  HttpRequest,
  HttpRequestHead,
  HttpResponse,
  Listener,
  Server,
  ServerCall,
  ServerOptions,
  ServerStream,
  ServerStreamHandlers,
  RejectedConnection,
  ServerTls,
  StreamHandler,
  UnaryHandler,
  UpgradeHandler,
  UpgradingConnection,
} from './server/server.js';
export { ConfigError } from '@tikv-client/errors';
