import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/** Options of a {@link CircuitBreaker}. */
export interface CircuitBreakerOptions {
  /** The number of failures within `windowMs` that opens the circuit. Default 5. */
  readonly failures?: number | undefined;
  /** The window in which failures are counted, in milliseconds. Default 60,000. */
  readonly windowMs?: number | undefined;
  /** How long the circuit stays open before it allows a trial call, in milliseconds. Default 30,000. */
  readonly recoveryMs?: number | undefined;
  /** The number of consecutive successful trials that closes the circuit. Default 3. */
  readonly successes?: number | undefined;
  /** Decides whether an error counts as a failure of the server. Default: every error does. */
  readonly counts?: ((error: unknown) => boolean) | undefined;
  /** Called when the state changes. */
  readonly onChange?: ((state: CircuitState) => void) | undefined;
  /** The clock for the window and the recovery time. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** The state of a circuit breaker. `closed` allows all calls, `open` none, and `half-open` one trial at a time. */
export type CircuitState = 'closed' | 'open' | 'half-open';

/** The error for a call that was not made because the circuit is open. `cause` is the failure that opened it. */
export class CircuitOpenError extends Error {
  override readonly name = 'CircuitOpenError';
  /** The time until the breaker allows a trial call, in milliseconds. */
  readonly retryAfterMs: number;

  constructor(retryAfterMs: number, options?: { readonly cause?: unknown }) {
    const reason = options?.cause instanceof Error ? `, after: ${options.cause.message}` : '';
    super(`the circuit is open for another ${Math.ceil(retryAfterMs)} ms${reason}`, options);
    this.retryAfterMs = retryAfterMs;
  }
}

/** A circuit breaker. After repeated failures it fails calls immediately, which relieves the server and its callers. */
export class CircuitBreaker {
  readonly #options: CircuitBreakerOptions;
  readonly #clock: Clock;
  #failures: number[] = [];
  #state: CircuitState = 'closed';
  #openUntil = 0;
  #openedBy: unknown;
  #successes = 0;
  #trying = false;

  constructor(options: CircuitBreakerOptions = {}) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
  }

  /** The current state. */
  get state(): CircuitState {
    return this.#state === 'open' && this.#clock.monotonic() >= this.#openUntil ? 'half-open' : this.#state;
  }

  /** Runs `work` and records its outcome. While the circuit is open, rejects with CircuitOpenError instead. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const state = this.state;
    if (state === 'open' || (state === 'half-open' && this.#trying))
      throw new CircuitOpenError(Math.max(0, this.#openUntil - this.#clock.monotonic()), { cause: this.#openedBy });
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
      else this.#failed(state, error);
      throw error;
    } finally {
      if (state === 'half-open') this.#trying = false;
    }
  }

  #succeeded(during: CircuitState): void {
    // A call that started before the circuit opened is no evidence of recovery.
    if (during !== 'half-open' || this.#state !== 'half-open') return;
    this.#successes++;
    if (this.#successes < (this.#options.successes ?? 3)) return;
    this.#failures = [];
    this.#move('closed');
  }

  #failed(during: CircuitState, error: unknown): void {
    const { failures = 5, windowMs = 60_000, recoveryMs = 30_000 } = this.#options;
    const now = this.#clock.monotonic();
    if (during === 'closed' && this.#state !== 'closed') return;
    this.#failures = [...this.#failures.filter((at) => at > now - windowMs), now];
    if (during === 'closed' && this.#failures.length < failures) return;
    this.#openUntil = now + recoveryMs;
    this.#openedBy = error;
    this.#successes = 0;
    this.#move('open');
  }

  #move(state: CircuitState): void {
    if (this.#state === state) return;
    this.#state = state;
    this.#options.onChange?.(state);
  }
}
