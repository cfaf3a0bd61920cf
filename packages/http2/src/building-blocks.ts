// The parts of channels and servers that do not depend on the wire. `transport` uses them for grpc-js and its in-memory
// network. `etcd-client` takes the endpoint list from here, so that it does not depend on grpc-js.
export { Endpoints } from './client/endpoints.js';
export type { EndpointsOptions } from './client/endpoints.js';
export { explainBreak } from './client/explain-break.js';
export { systemLookup } from './client/lookup.js';
export { ReconnectingChannel } from './client/reconnecting-channel.js';
export type { DialEvents, Dialed, Driver, OnOver, Runnable } from './client/reconnecting-channel.js';
export { resolveChannelOptions, settleChannelOptions, verifiedHost } from './client/resolve-channel-options.js';
export type { ResolvedChannelOptions, SettledChannelOptions } from './client/resolve-channel-options.js';
export { SilenceWatch } from './sockets/silence-watch.js';
export type { SilenceWatchOptions, Traffic } from './sockets/silence-watch.js';
export { TlsSource, secure, secureHttpSocket } from './client/tls.js';
export { maskPeerCertificate } from './tls/peer-certificates.js';
export { clientNameOf } from './server/client-name.js';
export type { TlsTarget } from './client/tls.js';
export { Inbox } from './grpc/inbox.js';
export { addressOf, endpointsOf, parseEndpoint } from './protocol/endpoint.js';
export { highWaterBytes } from './protocol/high-water.js';
export { errorOfStatus } from './protocol/status-error.js';
export { statusCodeOf } from './protocol/status.js';
export type { CreateHttp2Front, Http2Front } from './server/port/http2-front.js';
export { createPortListener } from './server/port/port-server.js';
export { StreamServing, UnaryServing } from './server/serving.js';
export type { ServedCall, ServerWire, ServingDeps } from './server/serving.js';
export type { ResolvedServerOptions, SettledServerOptions } from './server/resolve-server-options.js';
