import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';

/** A TCP proxy to a loopback port. `cut` closes its connections, and new connections then wait until `heal`. */
export class CuttableLink {
  readonly #targetPort: number;
  readonly #server = createServer({ noDelay: true }, (socket) => this.#accept(socket));
  readonly #sockets = new Set<Socket>();
  /** Undefined unless the link is cut. */
  #waiting: Socket[] | undefined;

  private constructor(targetPort: number) {
    this.#targetPort = targetPort;
  }

  static async to(targetPort: number): Promise<CuttableLink> {
    const link = new CuttableLink(targetPort);
    await once(link.#server.listen(0, '127.0.0.1'), 'listening');
    return link;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  cut(): void {
    this.#waiting = [];
    for (const socket of this.#sockets) socket.destroy();
  }

  heal(): void {
    for (const socket of this.#waiting ?? []) if (!socket.destroyed) this.#forward(socket);
    this.#waiting = undefined;
  }

  close(): void {
    this.cut();
    this.#server.close();
  }

  #accept(socket: Socket): void {
    this.#track(socket);
    if (this.#waiting === undefined) this.#forward(socket);
    else this.#waiting.push(socket);
  }

  #forward(socket: Socket): void {
    const target = connect({ port: this.#targetPort, host: '127.0.0.1', noDelay: true });
    this.#track(target);
    socket.pipe(target).pipe(socket);
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => socket.destroy()).on('close', () => this.#sockets.delete(socket));
  }
}
