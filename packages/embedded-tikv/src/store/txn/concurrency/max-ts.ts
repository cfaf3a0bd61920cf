/** The timestamp of a read of the latest committed data. It never raises `max_ts`. */
export const newestTs = (1n << 64n) - 1n;

/** The largest timestamp at which anything on the store has been read. It only grows. */
export class MaxTs {
  #value = 0n;

  get value(): bigint {
    return this.#value;
  }

  raise(ts: bigint): void {
    if (ts > this.#value && ts !== newestTs) this.#value = ts;
  }
}
