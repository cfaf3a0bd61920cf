import { networkInterfaces } from 'node:os';
import { formatAddress, parseAddress } from '@tikv-client/transport';
import type { Handlers, Listener, Server, ServerOptions } from '@tikv-client/transport';

/** Hosts that mean "every interface". A server can listen on them, but a client cannot connect to them. */
const wildcards: ReadonlySet<string> = new Set(['0.0.0.0', '::', '*']);

export function isWildcard(host: string): boolean {
  return wildcards.has(host);
}

/** This machine's first external IPv4 address, or loopback if it has none. */
export function outsideAddress(): string {
  const all = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  return all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address ?? '127.0.0.1';
}

/**
 * Listens on one host and advertises another, because a server on a wildcard host must give clients an address that
 * they can dial. `listen` accepts either host.
 */
export class AdvertisedListener implements Listener {
  readonly #inner: Listener;
  readonly #host: string;
  readonly #advertised: string;

  constructor(inner: Listener, host: string, advertised: string) {
    this.#inner = inner;
    this.#host = host;
    this.#advertised = advertised;
  }

  async listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const address = renamed(options.address, this.#advertised, this.#host);
    const server = await this.#inner.listen(handlers, { ...options, address });
    return {
      address: renamed(server.address, this.#host, this.#advertised),
      close: (how) => server.close(how),
    };
  }
}

function renamed(address: string, from: string, to: string): string {
  const parsed = parseAddress(address);
  return parsed?.host === from ? formatAddress(to, parsed.port) : address;
}
