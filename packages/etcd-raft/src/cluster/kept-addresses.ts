import type { Handlers, Listener, Server, ServerOptions, ServerTls } from '@tikv-client/transport';

/** What a member opens for clients stays reserved once it is closed, so that the member can come back to it. */
export class KeptAddresses implements Listener {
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

  /** Closes all for good: the member has come back to them, or never will. */
  async release(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map((server) => server.close()));
  }
}
