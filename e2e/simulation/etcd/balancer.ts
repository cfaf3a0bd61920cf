import type { Channel, Transport } from '@tikv-client/transport';

/**
 * A TCP load balancer without health checks, as one client sees it. Each new connection to `address` goes to the next
 * backend in turn, and stays there.
 */
export class Balancer implements Transport {
  readonly address = 'balancer:2379';
  readonly #network: Transport;
  readonly #backends: readonly string[];
  readonly #connections: Channel[] = [];

  constructor(network: Transport, backends: readonly string[]) {
    this.#network = network;
    this.#backends = backends;
  }

  /** The number of connections that the client has opened. */
  get opened(): number {
    return this.#connections.length;
  }

  /** The backends of the connections that are established now. */
  get connected(): string[] {
    return this.#connections.filter(({ state }) => state === 'ready').map(({ address }) => address);
  }

  open(...[address, options]: Parameters<Transport['open']>): Channel {
    if (address !== this.address) return this.#network.open(address, options);
    const own: Channel[] = [];
    let isClosed = false;
    const connection = (): Channel => {
      const last = own.at(-1);
      if (last !== undefined && last.state !== 'idle' && last.state !== 'transientFailure') return last;
      const next = this.#network.open(this.#backends[this.opened % this.#backends.length]!, options);
      if (isClosed) next.close();
      own.push(next);
      this.#connections.push(next);
      return next;
    };
    return {
      address,
      get state() {
        return isClosed ? 'closed' : (own.at(-1)?.state ?? 'idle');
      },
      get bytesReceived() {
        return own.at(-1)?.bytesReceived ?? 0;
      },
      get bytesSent() {
        return own.at(-1)?.bytesSent ?? 0;
      },
      unary: (...call) => connection().unary(...call),
      stream: (...call) => connection().stream(...call),
      close() {
        isClosed = true;
        for (const channel of own) channel.close();
      },
    };
  }
}
