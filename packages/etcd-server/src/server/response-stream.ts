import type { ServerStream } from '@tikv-client/transport';

/** The number of further requests that are accepted from a client that is not reading its responses. */
const maxUnreadRequests = 1_000;

/**
 * The responses of a streaming call. It applies backpressure to a client that sends requests without reading responses.
 */
export class ResponseStream implements ServerStream {
  readonly #stream: ServerStream;
  #isFull = false;
  #unread = 0;
  #resume: (() => void) | undefined;

  constructor(stream: ServerStream) {
    this.#stream = stream;
  }

  /** Whether the send buffer is full. */
  get isFull(): boolean {
    return this.#isFull;
  }

  send(message: Uint8Array): boolean {
    const hasCapacity = this.#stream.send(message);
    if (!hasCapacity) this.#isFull = true;
    return hasCapacity;
  }

  end(...status: Parameters<ServerStream['end']>): void {
    this.#stream.end(...status);
  }

  /** Signals that the client is reading again, or that the call has ended. */
  drained(): void {
    this.#isFull = false;
    this.#unread = 0;
    this.#resume?.();
  }

  /** Call it for each request. Returns a promise if the request must wait for the client to read. */
  backpressure(): Promise<void> | undefined {
    if (!this.#isFull || ++this.#unread <= maxUnreadRequests) return undefined;
    return new Promise((resolve) => (this.#resume = resolve));
  }
}
