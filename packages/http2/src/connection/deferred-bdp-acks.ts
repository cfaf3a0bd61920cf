import { readUint32 } from '../frames/frame.js';

/** Payloads, as two 32-bit words, of the BDP (bandwidth-delay product) pings that grpc-go and grpc-java send. */
const bdpPayloads = [
  [0x02_04_10_10, 0x09_0e_07_07],
  [0, 1234],
] as const;
/** A quarter of the initial window. A client that receives less between two pings does not need a larger window. */
const ackAfterBytes = 16 * 1024;
/**
 * The number of initial pings that are always acknowledged at once. grpc-go estimates the round-trip time as the mean
 * of its first pings, and later mostly from the latest ping. A late ack among the first pings would inflate the
 * estimate and keep its window from growing.
 */
const warmUpPings = 9;

export type PingPayload = readonly [high: number, low: number];

/**
 * Decides when to acknowledge a BDP ping, for the server option `deferBdpPingAcks`.
 *
 * grpc-go and grpc-java ping again with the first data that they receive after each ack, so a single caller wakes the
 * server twice per call. The ack matters only if the client's window is too small, so it is deferred until enough data
 * has been sent.
 */
export class DeferredBdpAcks {
  #deferred: PingPayload | undefined;
  /** Bytes sent since the last ack. */
  #sentBytes = 0;
  #pings = 0;

  /** Defers the ack of the ping whose payload begins at `start`. Returns false if it must be acknowledged now. */
  defer(bytes: Buffer, start: number): boolean {
    const payload = bdpPayloads.find(
      ([high, low]) => readUint32(bytes, start) === high && readUint32(bytes, start + 4) === low,
    );
    if (payload === undefined || this.#deferred !== undefined) return false;
    this.#pings += 1;
    if (this.#pings > warmUpPings && this.#sentBytes < ackAfterBytes) this.#deferred = payload;
    else this.#sentBytes = 0;
    return this.#deferred !== undefined;
  }

  /** Counts data that is about to be sent. Returns true if the deferred ack must precede it. */
  sending(bytes: number): boolean {
    this.#sentBytes += bytes;
    return this.#deferred !== undefined && this.#sentBytes >= ackAfterBytes;
  }

  /** Returns and clears the deferred ack. */
  take(): PingPayload | undefined {
    const deferred = this.#deferred;
    this.#deferred = undefined;
    if (deferred !== undefined) this.#sentBytes = 0;
    return deferred;
  }
}
