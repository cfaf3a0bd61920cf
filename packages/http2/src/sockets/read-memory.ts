import type { OnReadOpts } from 'node:net';

/** As much as Node itself reads at once. */
const maxBytes = 64 * 1024;

/**
 * Memory that a socket reads into again and again. Otherwise Node makes new memory, an array and an event of each read, which is a
 * tenth of what a lone call costs. Only for sockets that this side connects, and not under TLS: Node offers it for no others.
 */
export class ReadMemory {
  /** Gets what has come: a view, valid during the call. */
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
