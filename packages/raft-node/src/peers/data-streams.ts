import { StatusCode } from '@tikv-client/transport';
import type { ServerStream } from '@tikv-client/transport';

const keepaliveIntervalMs = 1_000;
const keepalive = new Uint8Array(0);

/**
 * The inbound data streams, on which peers send appends and forwarded proposals to this member. There is at most one
 * per peer.
 */
export class DataStreams {
  readonly #streams = new Map<bigint, ServerStream>();
  #keptAliveAt = -Infinity;

  /**
   * Registers a peer's stream and ends its previous one, whose proposals could otherwise arrive after later ones.
   * Returns the function to call when the stream closes.
   */
  add(peer: bigint, stream: ServerStream): () => void {
    this.#streams.get(peer)?.end({ code: StatusCode.UNAVAILABLE, message: 'the member opened a newer data stream' });
    this.#streams.set(peer, stream);
    return () => {
      if (this.#streams.get(peer) === stream) this.#streams.delete(peer);
    };
  }

  /**
   * Sends keepalives to the peers. On a slow link a peer's pings queue behind its own data, so without keepalives the
   * peer would time out and close the connection.
   */
  tick(now: number): void {
    if (now - this.#keptAliveAt < keepaliveIntervalMs) return;
    this.#keptAliveAt = now;
    for (const stream of this.#streams.values()) stream.send(keepalive);
  }
}
