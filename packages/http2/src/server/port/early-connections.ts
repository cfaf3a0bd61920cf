import type { Socket } from 'node:net';

/** The buffer limit per connection. It is four times what the default flow-control window lets a client send. */
const maxBytes = 256 * 1024;

/**
 * The HTTP/2 connections that arrive before the server starts serving gRPC (`grpcFrom`), and wait without a response.
 * They are still read, to detect clients that have disconnected. Otherwise each retry of a client would leave another
 * connection open.
 */
export class EarlyConnections {
  /** Each waiting socket, with the function that starts serving it. */
  readonly #waiting = new Map<Socket, () => void>();

  /** The connection stops waiting as soon as `isPlainHttp` returns true for a chunk of its input. */
  add(socket: Socket, serve: (socket: Socket) => void, isPlainHttp?: (chunk: Buffer) => boolean): void {
    const chunks: Buffer[] = [];
    let bytes = 0;
    const onData = (chunk: Buffer): void => {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > maxBytes) socket.destroy();
      else if (isPlainHttp?.(chunk) === true) release();
    };
    const giveUp = (): void => void socket.destroy();
    const forget = (): void => void this.#waiting.delete(socket);
    const release = (): void => {
      forget();
      socket.removeListener('data', onData).removeListener('end', giveUp).removeListener('close', forget);
      socket.pause();
      if (bytes > 0) socket.unshift(Buffer.concat(chunks));
      serve(socket);
    };
    this.#waiting.set(socket, release);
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
