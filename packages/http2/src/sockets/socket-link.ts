import type { Socket } from 'node:net';
import type { Clock } from '@tikv-client/runtime';
import type { Connection } from '../connection/connection.js';
import type { Arrivals } from './arrivals.js';
import type { ReadMemory } from './read-memory.js';

/** The unsent bytes in the socket at which the sender is blocked. */
const fullBytes = 256 * 1024;
/** The unsent bytes at which reading stops too, because the peer sends requests without reading the responses. */
const pauseBytes = 1024 * 1024;
/** The time that the peer has to read the final frames before the socket is destroyed. */
const defaultLingerMs = 500;

/**
 * Moves bytes between a socket and a `Connection`. Output is batched until the pending microtasks have run, and then
 * sent in one system call.
 */
export class SocketLink {
  readonly socket: Socket;
  readonly #clock: Clock;
  readonly #memory: ReadMemory | undefined;
  readonly #arrivals: Arrivals | undefined;
  #connection: Connection | undefined;
  #isFlushScheduled = false;
  #isEnding = false;
  #lingerMs = defaultLingerMs;
  readonly #settled = Promise.resolve();
  readonly #flushAfterwards = (): void => process.nextTick(this.#flushNow);
  readonly #flushNow = (): void => this.#flush();

  /**
   * `memory` is the socket's reusable read buffer, if it has one. With `arrivals`, accepting new connections takes
   * priority over reading.
   */
  constructor(socket: Socket, clock: Clock, memory?: ReadMemory, arrivals?: Arrivals) {
    this.socket = socket;
    this.#clock = clock;
    this.#memory = memory;
    this.#arrivals = arrivals;
  }

  /** Starts reading. `onClosed` is called once, and no data follows it. */
  start(connection: Connection, onReceived: () => void, onClosed: () => void): void {
    const { socket } = this;
    this.#connection = connection;
    const receive = (chunk: Buffer): void => {
      connection.receive(chunk, this.#clock.monotonic());
      onReceived();
    };
    const take = (chunk: Buffer): void => {
      if (this.#arrivals?.isBusy !== true) {
        receive(chunk);
        return;
      }
      // Copy the chunk if it is in the reusable read buffer, which the next read overwrites.
      const kept = this.#memory === undefined ? chunk : Buffer.from(chunk);
      this.#arrivals.defer(() => receive(kept));
    };
    if (this.#memory === undefined) socket.on('data', take);
    else this.#memory.take = take;
    socket.on('drain', () => {
      connection.sender.taken(false);
      if (socket.isPaused()) socket.resume();
      onReceived();
    });
    socket.once('close', onClosed);
    if (socket.destroyed) process.nextTick(onClosed);
    socket.resume();
    this.wake();
  }

  /**
   * Schedules a flush for after the pending microtasks. A caller that awaits a response starts its next call in a
   * microtask, so that call is sent together with any frames that the response triggered.
   */
  wake(): void {
    if (this.#isFlushScheduled || this.#connection === undefined) return;
    this.#isFlushScheduled = true;
    void this.#settled.then(this.#flushAfterwards);
  }

  /** Flushes the output, and then closes the socket. The peer has `lingerMs` to read it. */
  end(lingerMs = defaultLingerMs): void {
    this.#lingerMs = lingerMs;
    this.#isEnding = true;
    this.wake();
  }

  /** The bytes that the operating system has accepted for sending. */
  get bytesSent(): number {
    return this.socket.bytesWritten - this.socket.writableLength;
  }

  #flush(): void {
    this.#isFlushScheduled = false;
    const { socket } = this;
    const sender = this.#connection?.sender;
    if (sender === undefined || socket.destroyed || socket.writableEnded) return;
    const pieces = sender.take();
    if (pieces.length === 1) socket.write(pieces[0] as Buffer);
    else if (pieces.length > 1) {
      socket.cork();
      for (const piece of pieces) socket.write(piece);
      socket.uncork();
    }
    const waiting = socket.writableLength;
    if (waiting === 0) sender.reuse();
    if (waiting > pauseBytes) socket.pause();
    sender.taken(waiting >= fullBytes);
    if (!this.#isEnding || this.#isFlushScheduled) return;
    socket.end();
    const linger = this.#clock.setTimer(this.#lingerMs, () => socket.destroy());
    linger.unref();
    socket.once('close', () => linger.cancel());
  }
}
