import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

export interface CircuitBreakerOptions {
  /** So many failures within `windowMs` open it. Default 5. */
  readonly failures?: number | undefined;
  /** Default 60,000. */
  readonly windowMs?: number | undefined;
  /** How long it stays open before one call may try. Default 30,000. */
  readonly recoveryMs?: number | undefined;
  /** So many successes in a row close it again. Default 3. */
  readonly successes?: number | undefined;
  /** Which errors speak against the server. Default: all. */
  readonly counts?: ((error: unknown) => boolean) | undefined;
  readonly onChange?: ((state: CircuitState) => void) | undefined;
  readonly clock?: Clock | undefined;
}

/** `closed`: calls go through. `open`: none does. `half-open`: one at a time tries whether it works again. */
export type CircuitState = 'closed' | 'open' | 'half-open';

/** The breaker is open: the call was not made. */
export class CircuitOpenError extends Error {
  override readonly name = 'CircuitOpenError';
  /** After how long it is worth asking again. */
  readonly retryAfterMs: number;

  constructor(retryAfterMs: number) {
    super(`the circuit is open for another ${Math.ceil(retryAfterMs)} ms`);
    this.retryAfterMs = retryAfterMs;
  }
}

/** Spares a server that keeps failing, and those who would wait for it. */
export class CircuitBreaker {
  readonly #options: CircuitBreakerOptions;
  readonly #clock: Clock;
  #failures: number[] = [];
  #state: CircuitState = 'closed';
  #openUntil = 0;
  #successes = 0;
  #trying = false;

  constructor(options: CircuitBreakerOptions = {}) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
  }

  get state(): CircuitState {
    return this.#state === 'open' && this.#clock.monotonic() >= this.#openUntil ? 'half-open' : this.#state;
  }

  /** Rejects with CircuitOpenError without calling `work` while it is open. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const state = this.state;
    if (state === 'open' || (state === 'half-open' && this.#trying))
      throw new CircuitOpenError(Math.max(0, this.#openUntil - this.#clock.monotonic()));
    if (state === 'half-open') {
      this.#move('half-open');
      this.#trying = true;
    }
    try {
      const result = await work();
      this.#succeeded(state);
      return result;
    } catch (error) {
      if (this.#options.counts?.(error) === false) this.#succeeded(state);
      else this.#failed(state);
      throw error;
    } finally {
      if (state === 'half-open') this.#trying = false;
    }
  }

  #succeeded(during: CircuitState): void {
    // A late answer from before it opened says nothing about now.
    if (during !== 'half-open' || this.#state !== 'half-open') return;
    this.#successes++;
    if (this.#successes < (this.#options.successes ?? 3)) return;
    this.#failures = [];
    this.#move('closed');
  }

  #failed(during: CircuitState): void {
    const { failures = 5, windowMs = 60_000, recoveryMs = 30_000 } = this.#options;
    const now = this.#clock.monotonic();
    if (during === 'closed' && this.#state !== 'closed') return;
    this.#failures = [...this.#failures.filter((at) => at > now - windowMs), now];
    if (during === 'closed' && this.#failures.length < failures) return;
    this.#openUntil = now + recoveryMs;
    this.#successes = 0;
    this.#move('open');
  }

  #move(state: CircuitState): void {
    if (this.#state === state) return;
    this.#state = state;
    this.#options.onChange?.(state);
  }
}
