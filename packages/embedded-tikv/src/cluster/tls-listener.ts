import type { Handlers, Listener, Server, ServerOptions, ServerTls } from '@tikv-client/transport';

/** Wraps a listener so that all its servers use these TLS certificates. */
export class TlsListener implements Listener {
  readonly #inner: Listener;
  readonly #tls: ServerTls;

  constructor(inner: Listener, tls: ServerTls) {
    this.#inner = inner;
    this.#tls = tls;
  }

  listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    return this.#inner.listen(handlers, { ...options, tls: this.#tls });
  }
}
