import { connect, createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

/**
 * Reserves a port while no server listens on it.
 *
 * The operating system assigns ephemeral ports to listeners and outgoing connections, but never the local port of an
 * open connection. This class therefore opens a connection from the port to a private listener. Clients that dial the
 * port are refused, and a server can still bind it explicitly.
 */
export class KeptPort {
  readonly #partner: Server;
  readonly #ends: Socket[] = [];

  private constructor(partner: Server) {
    this.#partner = partner;
  }

  /**
   * Opens the private listener. Call it while the server still listens, so that `take` can reserve the port as soon as
   * the server has closed.
   */
  static async prepare(host: string): Promise<KeptPort> {
    const partner = createServer();
    const kept = new KeptPort(partner);
    partner.on('connection', (end) => kept.#hold(end));
    await new Promise<void>((resolve, reject) => {
      partner.once('error', reject);
      partner.listen({ host, port: 0 }, resolve);
    });
    partner.unref();
    return kept;
  }

  /** Reserves the port. On a system that does not allow this, the port simply stays free. */
  take(host: string, port: number): Promise<void> {
    const bound = this.#partner.address();
    if (bound === null || typeof bound !== 'object') return Promise.resolve();
    return new Promise((resolve) => {
      const end = connect({ host, port: bound.port, localAddress: host, localPort: port }, resolve);
      end.once('close', () => resolve());
      this.#hold(end);
    });
  }

  release(): void {
    this.#partner.close();
    // A reset avoids TIME_WAIT, which would occupy the port for another minute.
    for (const end of this.#ends) end.resetAndDestroy();
  }

  #hold(end: Socket): void {
    end.on('error', () => end.destroy());
    end.unref();
    this.#ends.push(end);
  }
}
