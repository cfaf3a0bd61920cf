const logicalBits = 18n;
/** How often TiKV fetches another batch of timestamps (`causal-ts.renew-interval`), in ms. */
const renewIntervalMs = 100;

export interface RawTimestampsDeps {
  /** Monotonic milliseconds. */
  readonly now: () => number;
  /** A timestamp from PD, or `undefined` while PD is unreachable. */
  readonly timestamp: () => bigint | undefined;
}

/**
 * The timestamps of one store's raw writes under API v2. TiKV fetches timestamps from PD in advance and uses the oldest
 * first, so a write carries a timestamp that is seconds in the past. This class imitates that without a timer.
 */
export class RawTimestamps {
  readonly #lag: bigint;
  readonly #deps: RawTimestampsDeps;
  /** Timestamps of writes that are proposed and not yet applied, oldest first. */
  readonly #inFlight = new Set<bigint>();
  #last = 0n;
  #fetched = 0n;
  #renewAt = -Infinity;

  constructor(lagMs: number, deps: RawTimestampsDeps) {
    this.#lag = BigInt(lagMs) << logicalBits;
    this.#deps = deps;
  }

  /** Skips all timestamps up to `ts`. A new leader does this, so that its writes come after its predecessor's. */
  skipTo(ts: bigint): void {
    if (ts > this.#last) this.#last = ts;
  }

  /** Returns the timestamp of a new write. `resolved()` stays below that timestamp until it is passed to `finish`. */
  begin(): bigint {
    const ts = this.#next();
    this.#inFlight.add(ts);
    return ts;
  }

  finish(ts: bigint): void {
    this.#inFlight.delete(ts);
  }

  /** Returns a timestamp below that of every write that is in flight or still to come. */
  resolved(): bigint {
    const [oldest] = this.#inFlight;
    return oldest === undefined ? this.#next() : oldest - 1n;
  }

  #next(): bigint {
    const now = this.#deps.now();
    // Staying at or below what PD has issued keeps writes in order when another store takes over.
    if (now >= this.#renewAt || this.#last >= this.#fetched) {
      this.#fetched = this.#deps.timestamp() ?? this.#fetched;
      this.#renewAt = now + renewIntervalMs;
    }
    const lagging = this.#fetched - this.#lag;
    this.#last = lagging > this.#last ? lagging : this.#last + 1n;
    return this.#last;
  }
}
