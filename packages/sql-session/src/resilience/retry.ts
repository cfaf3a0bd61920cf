import { systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';

/** Options of {@link retry}. */
export interface RetryOptions {
  /** The maximum number of attempts, including the first. Default 5. */
  readonly attempts?: number | undefined;
  /** The maximum delay before the second attempt, in milliseconds. It doubles with each attempt. Default 50. */
  readonly baseMs?: number | undefined;
  /** The cap on the delay, in milliseconds. Default 5,000. */
  readonly maxMs?: number | undefined;
  /** A budget shared between calls, which stops retries when too many calls fail. */
  readonly budget?: RetryBudget | undefined;
  /** Decides whether an error is retried. Default: every error is. */
  readonly shouldRetry?: ((error: unknown) => boolean) | undefined;
  /** @deprecated Use `shouldRetry`. */
  readonly worthwhile?: ((error: unknown) => boolean) | undefined;
  /** Called before each delay, with the number of the attempt that failed. */
  readonly onRetry?: ((error: unknown, attempt: number, pauseMs: number) => void) | undefined;
  /** Cancels the delay and prevents further attempts. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for delays. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** The source of jitter. Default: system randomness. */
  readonly random?: Random | undefined;
}

/** The error for a call whose attempts or retry budget ran out. `cause` is the last failure. */
export class RetriesExhaustedError extends Error {
  override readonly name = 'RetriesExhaustedError';
  /** The number of attempts made. */
  readonly attempts: number;
  /** The time since the first attempt, in milliseconds. */
  readonly elapsedMs: number;

  constructor(attempts: number, elapsedMs: number, why: string, cause: unknown) {
    super(`gave up after ${attempts} attempts in ${Math.round(elapsedMs)} ms (${why}): ${String(cause)}`, { cause });
    this.attempts = attempts;
    this.elapsedMs = elapsedMs;
  }
}

/**
 * A token bucket that limits retries, so that a failing server does not receive a multiple of its normal load.
 *
 * It holds up to `atOnce` tokens (default 10). A retry takes one, and a success adds `perSuccess` (default 0.1).
 */
export class RetryBudget {
  readonly #capacity: number;
  readonly #earned: number;
  #left: number;

  constructor({ atOnce = 10, perSuccess = 0.1 }: { atOnce?: number; perSuccess?: number } = {}) {
    this.#capacity = atOnce;
    this.#earned = perSuccess;
    this.#left = atOnce;
  }

  /** Records a successful call, which refills the bucket. */
  succeeded(): void {
    this.#left = Math.min(this.#capacity, this.#left + this.#earned);
  }

  /** Takes a token for one retry. Returns false if none is left. */
  take(): boolean {
    if (this.#left < 1) return false;
    this.#left--;
    return true;
  }
}

/**
 * Runs `work` until it succeeds, with exponential backoff and full jitter.
 *
 * An error that `shouldRetry` declines is rethrown unchanged. Rejects with RetriesExhaustedError when the attempts or
 * the budget run out.
 */
export async function retry<T>(work: (attempt: number) => Promise<T>, options: RetryOptions = {}): Promise<T> {
  const { attempts = 5, baseMs = 50, maxMs = 5_000, budget, onRetry, signal } = options;
  const shouldRetry = options.shouldRetry ?? options.worthwhile;
  const { clock = systemClock, random = systemRandom } = options;
  if (!Number.isInteger(attempts) || attempts < 1)
    throw new RangeError(`attempts must be a positive integer, got ${attempts}`);
  const begin = clock.monotonic();
  for (let attempt = 1; ; attempt++) {
    signal?.throwIfAborted();
    try {
      const result = await work(attempt);
      budget?.succeeded();
      return result;
    } catch (error) {
      if (shouldRetry?.(error) === false) throw error;
      const spent = attempt === attempts ? 'attempts' : budget?.take() === false ? 'budget' : undefined;
      if (spent !== undefined)
        throw new RetriesExhaustedError(attempt, clock.monotonic() - begin, `${spent} exhausted`, error);
      const pauseMs = random.next() * Math.min(maxMs, baseMs * 2 ** (attempt - 1));
      onRetry?.(error, attempt, pauseMs);
      await clock.sleep(pauseMs, signal);
    }
  }
}
