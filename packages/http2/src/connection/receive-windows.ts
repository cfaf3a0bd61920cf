import type { Stream } from './stream.js';

/** The fraction of `keptBytes` above which memory is short, and messages are completed one at a time. */
const shortPart = 1 / 8;

/** The protocol's default window, which the peer uses until it has acknowledged our SETTINGS. */
const defaultWindow = 65_535;

export interface ReceiveLimits {
  /** The connection's window, and the maximum window of a stream, in bytes. */
  readonly windowBytes: number;
  /** The initial window of each stream, in bytes. */
  readonly streamWindowBytes: number;
  /** The maximum memory of all incomplete messages of the connection, in bytes. */
  readonly keptBytes: number;
}

/**
 * The receive windows of a connection, and the memory accounting of its incomplete messages.
 *
 * When memory is short, only the stream that has waited longest gets window updates, so that messages are completed
 * rather than started. A stream therefore has to be reset only if the peer starts about a thousand large messages at
 * once.
 */
export class ReceiveWindows {
  readonly #limits: ReceiveLimits;
  /** Sends a WINDOW_UPDATE; stream 0 is the connection. */
  readonly #update: (streamId: number, bytes: number) => void;
  #window: number;
  #initial = defaultWindow;
  #kept = 0;
  /** The number of streams that buffer part of a message. */
  #unfinished = 0;
  /** The streams that are waiting for a window update. When memory is short, only the first gets one. */
  readonly #waiting = new Set<Stream>();

  constructor(limits: ReceiveLimits, update: (streamId: number, bytes: number) => void) {
    this.#limits = limits;
    this.#update = update;
    this.#window = limits.windowBytes;
  }

  /** Enlarges the connection's window, which has no setting. Call it after sending SETTINGS. */
  begin(): void {
    if (this.#window > defaultWindow) this.#update(0, this.#window - defaultWindow);
    else this.#window = defaultWindow;
  }

  open(stream: Stream): void {
    stream.receiveWindow = this.#initial;
    stream.receiveTarget = this.#limits.streamWindowBytes;
  }

  /** Applies the initial stream window once the peer has acknowledged our SETTINGS. */
  acknowledged(streams: readonly Stream[]): void {
    const change = this.#limits.streamWindowBytes - this.#initial;
    this.#initial = this.#limits.streamWindowBytes;
    for (const stream of streams) {
      stream.receiveWindow += change;
      this.#renew(stream);
    }
  }

  /** Charges received bytes to the connection's window. Returns false if they exceed it. */
  receive(bytes: number): boolean {
    this.#window -= bytes;
    if (this.#window < 0) return false;
    const full = Math.max(this.#limits.windowBytes, defaultWindow);
    if (this.#window < full / 2) {
      this.#update(0, full - this.#window);
      this.#window = full;
    }
    return true;
  }

  /** Like `receive`, for a stream. `renew` replenishes its window after the bytes have been delivered. */
  receiveOn(stream: Stream, bytes: number): boolean {
    stream.receiveWindow -= bytes;
    return stream.receiveWindow >= 0;
  }

  /**
   * Withholds the stream's window updates until `release`. The stream loses its place among the streams that wait for
   * an update.
   */
  hold(stream: Stream): void {
    stream.isHeld = true;
    if (this.#waiting.delete(stream)) this.#grantWaiting();
  }

  release(stream: Stream): void {
    stream.isHeld = false;
    this.renew(stream);
  }

  renew(stream: Stream): void {
    if (stream.receiveWindow < stream.receiveTarget / 2) this.#renew(stream);
  }

  /**
   * Accounts for `change` more, or fewer, buffered bytes of an incomplete message. Returns false if the connection's
   * total exceeds `keptBytes`, unless this stream has waited longest for a window update.
   */
  keep(stream: Stream, change: number): boolean {
    if (stream.keptBytes === 0 && change > 0) this.#unfinished += 1;
    stream.keptBytes += change;
    this.#kept += change;
    if (stream.keptBytes === 0 && change < 0) this.#unfinished -= 1;
    if (change <= 0) {
      // A stream with no buffered bytes must not stay in `#waiting`, because nothing else would send its window update.
      if (stream.keptBytes === 0 && this.#waiting.delete(stream)) this.#grant(stream);
      if (this.#waiting.size > 0) this.#grantWaiting();
      return true;
    }
    if (this.#kept <= this.#limits.keptBytes) return true;
    this.#waiting.add(stream);
    return this.#isFirst(stream);
  }

  /** Releases the memory and queue position of a closed stream. */
  close(stream: Stream): void {
    const hadTurn = this.#waiting.delete(stream);
    this.#kept -= stream.keptBytes;
    if (stream.keptBytes > 0) this.#unfinished -= 1;
    if (hadTurn || stream.keptBytes > 0) this.#grantWaiting();
    stream.keptBytes = 0;
  }

  #renew(stream: Stream): void {
    if (stream.hasReceivedEnd || !stream.isOpen || stream.isHeld) return;
    if (this.#isShort() && stream.keptBytes > 0) {
      this.#waiting.add(stream);
      if (!this.#isFirst(stream)) return;
    }
    this.#grant(stream);
  }

  #grantWaiting(): void {
    for (const stream of this.#waiting) {
      if (stream.receiveWindow < stream.receiveTarget / 2) this.#grant(stream);
      if (this.#isShort()) return;
      this.#waiting.delete(stream);
    }
  }

  /** Sends a window update. The stream's window doubles each time, up to its share of the memory. */
  #grant(stream: Stream): void {
    if (stream.isHeld) return;
    const { windowBytes, keptBytes } = this.#limits;
    const share = this.#isFirst(stream) ? windowBytes : (keptBytes * shortPart) / Math.max(1, this.#unfinished);
    const grown = Math.floor(Math.min(stream.receiveTarget * 2, windowBytes, share));
    stream.receiveTarget = Math.max(stream.receiveTarget, grown);
    const bytes = stream.receiveTarget - stream.receiveWindow;
    if (bytes <= 0) return;
    stream.receiveWindow = stream.receiveTarget;
    this.#update(stream.id, bytes);
  }

  #isShort(): boolean {
    return this.#kept > this.#limits.keptBytes * shortPart;
  }

  #isFirst(stream: Stream): boolean {
    const [first] = this.#waiting;
    return first === stream;
  }
}
