import { readUint32 } from '../frames/frame.js';

/** The two words of the pings by which grpc-go and grpc-java measure how much a connection holds, to size their windows. */
const payloads = [
  [0x02_04_10_10, 0x09_0e_07_07],
  [0, 1234],
] as const;
/** A quarter of the first window. Who gets less between two pings has no need of a larger one. */
const measuredBytes = 16 * 1024;
/**
 * For grpc-go a round trip is the mean of its first pings, and later little more than the last one. One late answer among the first makes
 * the connection seem slower than it has been until they are over, and so long its window does not grow.
 */
const averagedPings = 9;

export type PingPayload = readonly [high: number, low: number];

/**
 * When a ping that only measures is answered. Such clients ping again with the first data after each answer, so a lone caller would wake
 * the server twice for every call. Nobody waits for the answer but a window that is too small: it is owed until enough data has left.
 */
export class MeasuringPings {
  #owed: PingPayload | undefined;
  /** Since the last answer. */
  #sentBytes = 0;
  #pings = 0;

  /** Takes the ping whose payload begins at `start`. False: it is to be answered now. */
  owe(bytes: Buffer, start: number): boolean {
    const payload = payloads.find(
      ([high, low]) => readUint32(bytes, start) === high && readUint32(bytes, start + 4) === low,
    );
    if (payload === undefined || this.#owed !== undefined) return false;
    this.#pings += 1;
    if (this.#pings > averagedPings && this.#sentBytes < measuredBytes) this.#owed = payload;
    else this.#sentBytes = 0;
    return this.#owed !== undefined;
  }

  /** So much data is about to leave. True: what is owed has to go before it. */
  sending(bytes: number): boolean {
    this.#sentBytes += bytes;
    return this.#owed !== undefined && this.#sentBytes >= measuredBytes;
  }

  /** The answer that is owed, once. */
  take(): PingPayload | undefined {
    const owed = this.#owed;
    this.#owed = undefined;
    if (owed !== undefined) this.#sentBytes = 0;
    return owed;
  }
}
