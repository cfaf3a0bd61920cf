import type { Clock, Timer } from '@tikv-client/runtime';
import type { StoreRpcSettings } from './options.js';

type Settings = Pick<StoreRpcSettings, 'maxBatchWaitMs' | 'overloadThreshold' | 'batchWaitSize'>;

/** Delays requests to a store that reports overload, so that it gets fewer and fuller BatchCommands messages. */
export class OverloadWait {
  readonly #clock: Clock;
  readonly #settings: Settings;
  readonly #flush: () => void;
  #isOverloaded = false;
  #timer: Timer | undefined;
  #waits = 0;

  /** `flush` is called when a wait is over. */
  constructor(clock: Clock, settings: Settings, flush: () => void) {
    this.#clock = clock;
    this.#settings = settings;
    this.#flush = flush;
  }

  /** How often requests have had to wait. */
  get waits(): number {
    return this.#waits;
  }

  /** Records the load that the store last reported. */
  recordLoad(load: bigint): void {
    const { maxBatchWaitMs, overloadThreshold } = this.#settings;
    this.#isOverloaded = maxBatchWaitMs > 0 && load > overloadThreshold;
  }

  /** Whether this many queued requests should wait for more. */
  holds(queued: number): boolean {
    if (!this.#isOverloaded || queued >= this.#settings.batchWaitSize) {
      if (this.#timer !== undefined) this.end();
      return false;
    }
    if (this.#timer === undefined) {
      this.#waits += 1;
      this.#timer = this.#clock.setTimer(this.#settings.maxBatchWaitMs, () => {
        this.#timer = undefined;
        this.#flush();
      });
    }
    return true;
  }

  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
