import type { Handlers, Listener, Server, ServerOptions, ServerTls } from '@tikv-client/transport';

/**
 * A listener that keeps its addresses reserved after its servers are closed, so that a restarted member gets the same
 * addresses.
 */
export class ReservingListener implements Listener {
  readonly #inner: Listener;
  readonly #tls: ServerTls | undefined;
  readonly #servers: Server[] = [];

  constructor(inner: Listener, tls: ServerTls | undefined) {
    this.#tls = tls;
    this.#inner = inner;
  }

  async listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const server = await this.#inner.listen(handlers, { ...options, tls: this.#tls });
    this.#servers.push(server);
    return { address: server.address, close: (how) => server.close({ ...how, keepAddress: true }) };
  }

  /** Frees the addresses. Call it once the member listens on them again, or will not restart. */
  async release(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map((server) => server.close()));
  }
}
