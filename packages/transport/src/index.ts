// Interchangeable transports: gRPC channels and servers, HTTP on the same port, and an in-memory network.
export {
  StatusCode,
  StatusError,
  commonName,
  describeStatus,
  formatAddress,
  handOver,
  isValidForHost,
  parseAddress,
} from '@tikv-client/http2';
export type {
  Channel,
  ChannelOptions,
  ChannelState,
  ChannelTls,
  ClientStream,
  CloseOptions,
  Handlers,
  HostPort,
  HttpHandler,
  HttpRequest,
  HttpRequestHead,
  HttpResponse,
  Listener,
  Lookup,
  Metadata,
  MetadataInit,
  RpcOptions,
  Server,
  ServerCall,
  ServerOptions,
  ServerStream,
  ServerStreamHandlers,
  RejectedConnection,
  ServerTls,
  Status,
  StatusFailure,
  StreamHandler,
  StreamHandlers,
  TlsLimits,
  Transport,
  UnaryDone,
  UnaryHandler,
  UpgradeHandler,
  UpgradingConnection,
} from '@tikv-client/http2';
export {
  Endpoints,
  addressOf,
  endpointsOf,
  parseEndpoint,
  resolveChannelOptions,
  secureHttpSocket,
  settleChannelOptions,
} from '@tikv-client/http2/building-blocks';
export type {
  EndpointsOptions,
  ResolvedChannelOptions,
  SettledChannelOptions,
} from '@tikv-client/http2/building-blocks';
export { resolveAddressMap } from './client/address-map.js';
export type { AddressMap, AddressMapper } from './client/address-map.js';
export { callMethod } from './client/call-method.js';
export { createGrpcTransport } from './client/grpc-transport.js';
export type { GrpcTransportDeps } from './client/grpc-transport.js';
export { MappedTransport } from './client/mapped-transport.js';
export type { MappedTransportOptions } from './client/mapped-transport.js';
export type { FaultKind, UndoFault } from './faults/fault-kind.js';
export { planFault } from './faults/planned-fault.js';
export type { PlannedFault } from './faults/planned-fault.js';
export { checkHealth } from './health/check-health.js';
export { healthHandlers, healthPaths } from './health/health-service.js';
export { HealthStatuses, ServingStatus } from './health/health-statuses.js';
export type { HealthSource } from './health/health-statuses.js';
export type { LinkPolicy, LinkVerdict } from './memory/link.js';
export { MemoryNetwork } from './memory/memory-network.js';
export type { MemoryNetworkDeps } from './memory/memory-network.js';
export type { GrpcImplementation } from './protocol/implementation.js';
export { createGrpcListener } from './server/grpc-listener.js';
export type { GrpcListenerDeps } from './server/grpc-listener.js';
export { parseJsonObject, writeJson } from './server/http/json.js';
export type { JsonValue } from './server/http/json.js';
export { HttpQuery, percentDecode } from './server/http/query.js';
export { matchRoute } from './server/http/routes.js';
export type { RouteMatch, RoutePath } from './server/http/routes.js';
export { decodeRequest, methodHandler } from './server/method-handler.js';
export type { MinimalChannel, MinimalTransport } from './client/minimal-transport.js';
export { ConfigError, TikvError } from '@tikv-client/errors';
