import type { OnReadOpts } from 'node:net';

/** The size of Node's own reads. */
const maxBytes = 64 * 1024;

/**
 * A reusable read buffer for a socket. Otherwise Node allocates memory, an array and an event for each read, which is a
 * tenth of the cost of a sequential call. Node supports this only for outgoing connections without TLS.
 */
export class ReadMemory {
  /** Receives the bytes of each read. The view is valid only during the call. */
  take: (bytes: Buffer) => void = () => {};
  readonly options: OnReadOpts;

  constructor() {
    const buffer = Buffer.allocUnsafeSlow(maxBytes);
    this.options = {
      buffer,
      callback: (length) => {
        this.take(buffer.subarray(0, length));
        return true;
      },
    };
  }
}
