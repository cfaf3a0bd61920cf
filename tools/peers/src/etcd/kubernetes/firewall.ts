import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';

/** Forwards TCP connections to loopback servers, unless it is blocking them. */
export class Firewall {
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  #isBlocking = false;

  /** Returns a `host:port` address that leads to `endpoint`. */
  async forward(endpoint: string): Promise<string> {
    const { hostname, port } = new URL(`http://${endpoint}`);
    const server = createServer({ noDelay: true }, (client) => {
      if (this.#isBlocking) return void client.destroy();
      const upstream = connect({ host: hostname, port: Number(port), noDelay: true });
      this.#pipe(client, upstream);
      this.#pipe(upstream, client);
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  /** Closes the open connections, and rejects new ones until `unblock`. */
  block(): void {
    this.#isBlocking = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  unblock(): void {
    this.#isBlocking = false;
  }

  close(): void {
    this.block();
    for (const server of this.#servers) server.close();
  }

  #pipe(from: Socket, to: Socket): void {
    this.#sockets.add(from);
    from.on('error', () => undefined);
    from.on('close', () => {
      this.#sockets.delete(from);
      to.destroy();
    });
    from.pipe(to);
  }
}
