import { InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';

/** Options of `client.close`. */
export interface CloseOptions {
  /**
   * Maximum time to wait for calls in flight, open transactions and their background work, in milliseconds. New calls
   * are still served meanwhile, so stop accepting requests first.
   * @default 0
   */
  readonly drainMs?: number | undefined;
}

/** A drain polls, so that the gap between a caller's consecutive calls is not mistaken for idleness. */
const drainPollMs = 10;

/** Drains a client, and then stops it once. */
export class Shutdown {
  readonly #clock: Clock;
  readonly #isBusy: () => boolean;
  readonly #stop: () => Promise<void>;
  #closing: Promise<void> | undefined;
  #stopped: Promise<void> | undefined;
  #drainUntil = Infinity;

  constructor(clock: Clock, isBusy: () => boolean, stop: () => Promise<void>) {
    this.#clock = clock;
    this.#isBusy = isBusy;
    this.#stop = stop;
  }

  /** Without `drainMs`, calls `stop` synchronously. A second call with a smaller `drainMs` shortens the wait. */
  close(options: unknown): Promise<void> {
    try {
      const drainMs = toDrainMs(options);
      this.#drainUntil = Math.min(this.#drainUntil, this.#clock.monotonic() + drainMs);
      if (drainMs === 0) this.#stopped ??= this.#stop();
      return (this.#closing ??= this.#stopped ?? this.#drain().then(() => (this.#stopped ??= this.#stop())));
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  async #drain(): Promise<void> {
    while (this.#stopped === undefined && this.#isBusy()) {
      const leftMs = this.#drainUntil - this.#clock.monotonic();
      if (leftMs <= 0) return;
      await this.#clock.sleep(Math.min(drainPollMs, leftMs));
    }
  }
}

/**
 * Reads `drainMs`. `close` is often an event handler and receives a signal name, an error or an event, so other values and
 * properties are ignored. A misspelling of `drainMs` is rejected, because ignoring it would end calls without draining.
 */
function toDrainMs(options: unknown): number {
  if (typeof options !== 'object' || options === null) return 0;
  const drainOptions = Object.entries(options).filter(([name]) => /^drain/i.test(name));
  checkOptions(Object.fromEntries(drainOptions), ['drainMs']);
  const drainMs = 'drainMs' in options ? (options.drainMs ?? 0) : 0;
  if (typeof drainMs !== 'number' || !(drainMs >= 0)) {
    throw InvalidArgumentError.of('drainMs', 'a number of at least 0', drainMs);
  }
  return drainMs;
}
