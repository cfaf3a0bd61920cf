import type { Socket } from 'node:net';

/** Before a client hears of a larger window it can send a quarter of that. */
const maxBytes = 256 * 1024;

/**
 * Connections that hear nothing before gRPC is served. They are read nevertheless: that tells of clients which have given up, whose
 * connections would stay open here otherwise, one more with each time that they try.
 */
export class EarlyConnections {
  /** With what hands each of them on. */
  readonly #waiting = new Map<Socket, () => void>();

  add(socket: Socket, serve: (socket: Socket) => void): void {
    const chunks: Buffer[] = [];
    let bytes = 0;
    const onData = (chunk: Buffer): void => {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > maxBytes) socket.destroy();
    };
    const giveUp = (): void => void socket.destroy();
    const forget = (): void => void this.#waiting.delete(socket);
    this.#waiting.set(socket, () => {
      socket.removeListener('data', onData).removeListener('end', giveUp).removeListener('close', forget);
      socket.pause();
      if (bytes > 0) socket.unshift(Buffer.concat(chunks));
      serve(socket);
    });
    socket.on('data', onData).once('end', giveUp).once('close', forget).resume();
  }

  serve(): void {
    for (const [socket, handOn] of Array.from(this.#waiting)) if (!socket.destroyed) handOn();
    this.#waiting.clear();
  }

  close(): void {
    for (const socket of Array.from(this.#waiting.keys())) socket.destroy();
  }
}
