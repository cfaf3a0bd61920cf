import type { Backend } from '../server/backend.js';
import type { Clock, Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, HttpHandler, Listener, Server, StreamHandler, UnaryHandler } from '@tikv-client/transport';
import type { Registry } from 'prom-client';
import { keyApi } from '../gateway/key-api.js';
import type { EtcdServices } from '../server/etcd-services.js';
import { requestOverheadBytes, resolveServiceOptions } from '../server/server-options.js';
import type { EtcdServiceOptions } from '../server/server-options.js';
import { CallMetrics } from './call-metrics.js';
import type { CallTimes } from './call-metrics.js';
import { clientHttp, withHostCheck, withMetrics } from './client-http.js';
import { healthEndpoints } from './health-endpoints.js';
import { HealthMetrics } from './health-metrics.js';
import { withMaintenanceMetrics } from './maintenance-metrics.js';
import { openToAll } from './web-access.js';
import type { WebAccess } from './web-access.js';

/** The options of a server's client ports. */
export interface ClientPortOptions {
  /** The `host:port` addresses on which to serve clients. Port 0 selects a free port. */
  readonly clientAddresses: readonly string[];
  /** Addresses that serve only HTTP: the JSON gateway, and the health and metrics endpoints. */
  readonly httpAddresses?: readonly string[] | undefined;
  /** Addresses that serve only the health and metrics endpoints. */
  readonly statusAddresses?: readonly string[] | undefined;
  /** Addresses that serve the HTTP key-value API. */
  readonly keyAddresses?: readonly string[] | undefined;
  /** The client URLs to advertise. @default the addresses on which the member listens */
  readonly clientUrls?: readonly string[] | undefined;
  /** The scheme of the default `clientUrls`. @default 'http' */
  readonly clientScheme?: 'http' | 'https' | undefined;
  /** Logging of slow calls, and latency metrics. @default neither */
  readonly callTimes?: CallTimes | undefined;
  /** The CORS origins and `Host` headers to accept. @default all */
  readonly access?: WebAccess | undefined;
  /** Serves the JSON gateway under `/v3/`. @default true */
  readonly hasGateway?: boolean | undefined;
  /** The maximum number of concurrent calls on one client connection. */
  readonly maxConcurrentStreams?: number | undefined;
  /** The limits of the gRPC services. */
  readonly services?: EtcdServiceOptions | undefined;
}

export interface ClientPortsDeps {
  readonly services: EtcdServices;
  readonly backend: Pick<Backend, 'checkReads' | 'checkWrites' | 'linearize' | 'status' | 'store'>;
  readonly listener: Listener;
  readonly registry: Registry;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The listeners for a server's clients: gRPC, the HTTP APIs, and the health and metrics endpoints. */
export class ClientPorts {
  /** Serves the health and metrics endpoints. */
  readonly statusHandler: HttpHandler;
  readonly #options: ClientPortOptions;
  readonly #deps: ClientPortsDeps;
  readonly #servers: Server[] = [];
  readonly #firstReady: Promise<void>;
  #onFirstReady!: () => void;
  #isReady = false;
  #endpoints: readonly string[] = [];
  #keyEndpoints: readonly string[] = [];

  constructor(options: ClientPortOptions, deps: ClientPortsDeps) {
    const { registry, backend } = deps;
    this.#options = options;
    this.#deps = deps;
    this.#firstReady = new Promise((resolve) => (this.#onFirstReady = resolve));
    const metrics = new HealthMetrics(registry);
    const health = healthEndpoints({ metrics, backend, isReady: () => this.#isReady });
    this.statusHandler = withMetrics(health, registry);
  }

  /** The `host:port` addresses on which clients are served. */
  get endpoints(): readonly string[] {
    return this.#endpoints;
  }

  /** The `host:port` addresses of the HTTP key-value API. */
  get keyEndpoints(): readonly string[] {
    return this.#keyEndpoints;
  }

  /** The client URLs to advertise. */
  get urls(): readonly string[] {
    const { clientScheme = 'http', clientUrls } = this.#options;
    return clientUrls ?? this.#endpoints.map((endpoint) => `${clientScheme}://${endpoint}`);
  }

  /** Starts or stops admitting calls. gRPC connections wait until the first call of `setReady(true)`. */
  setReady(isReady: boolean): void {
    this.#isReady = isReady;
    if (isReady) this.#onFirstReady();
  }

  /** Opens the ports. After a failure, `close` closes those that were opened. */
  async listen(): Promise<void> {
    const { backend, clock, listener, logger, registry } = this.#deps;
    const { clientAddresses, httpAddresses = [], keyAddresses = [], statusAddresses = [] } = this.#options;
    const { access = openToAll, callTimes, hasGateway = true, maxConcurrentStreams } = this.#options;
    const http = this.statusHandler;
    for (const address of statusAddresses) this.#servers.push(await listener.listen({ http }, { address }));
    const calls = new CallMetrics({ registry, clock, logger, times: callTimes });
    const gated = rejectUntilReady(this.#deps.services.handlers, () => this.#isReady);
    const services = calls.counted(withMaintenanceMetrics(gated, clock, registry));
    const { certificateUsers, maxRequestBytes, maxTxnOps } = resolveServiceOptions(this.#options.services ?? {});
    const hasCertificateUsers = (): boolean => certificateUsers && backend.store.state.auth.enabled;
    const gateway = hasGateway ? services : undefined;
    const maxReceiveBytes = Math.min(maxRequestBytes + requestOverheadBytes, 2 ** 31 - 1);
    // Base64 adds a third, and JSON may contain whitespace. Parsing blocks the event loop, so the size is bounded.
    const maxBodyBytes = Math.min(2 * maxReceiveBytes, 2 ** 31 - 1);
    const limits = { maxHttpBodyBytes: maxBodyBytes };
    const requests = { clock, maxReceiveBytes, maxBodyBytes };
    const overHttp = clientHttp({ fallback: http, services: gateway, hasCertificateUsers, access, ...requests });
    for (const address of clientAddresses) {
      const options = { ...limits, address, maxConcurrentStreams, maxReceiveBytes, grpcFrom: this.#firstReady };
      const server = await listener.listen({ ...services, ...overHttp }, options);
      this.#servers.push(server);
      this.#endpoints = [...this.#endpoints, server.address];
    }
    for (const address of httpAddresses) this.#servers.push(await listener.listen(overHttp, { ...limits, address }));
    const keys = keyApi({ unary: services.unary ?? {}, addMember: this.#deps.services.addMember, maxTxnOps });
    const keyHandler = withHostCheck(keys, access);
    for (const address of keyAddresses) {
      const server = await listener.listen({ http: keyHandler }, { ...limits, address });
      this.#servers.push(server);
      this.#keyEndpoints = [...this.#keyEndpoints, server.address];
    }
  }

  /** Closes the ports. With `graceMs`, calls in flight have that long to complete. */
  async close(options?: { readonly graceMs: number }): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.close(options)));
  }
}

/** Rejects calls until the member is ready. Before that, its state may be as old as its last snapshot. */
function rejectUntilReady({ unary, stream }: Handlers, isReady: () => boolean): Handlers {
  const notReady = (): never => {
    throw new StatusError(StatusCode.UNAVAILABLE, 'etcdserver: not capable');
  };
  const gatedUnary = Object.entries(unary ?? {}).map(([path, handler]): [string, UnaryHandler] => [
    path,
    (request, call) => (isReady() ? handler(request, call) : notReady()),
  ]);
  const gatedStream = Object.entries(stream ?? {}).map(([path, handler]): [string, StreamHandler] => [
    path,
    (one, call) => (isReady() ? handler(one, call) : notReady()),
  ]);
  return { unary: Object.fromEntries(gatedUnary), stream: Object.fromEntries(gatedStream) };
}
