import { systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';

export interface RetryOptions {
  /** How often it is tried at all. Default 5. */
  readonly attempts?: number | undefined;
  /** Longest pause before the second attempt; it doubles from there. Default 50. */
  readonly baseMs?: number | undefined;
  /** Longest pause at all. Default 5,000. */
  readonly maxMs?: number | undefined;
  /** Shared by many calls: when too many of them fail, nothing is repeated any more. */
  readonly budget?: RetryBudget | undefined;
  /** Whether another attempt may help. Default: always. */
  readonly worthwhile?: ((error: unknown) => boolean) | undefined;
  readonly onRetry?: ((error: unknown, attempt: number, pauseMs: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
}

/** Every attempt failed; `cause` is the last failure. */
export class RetriesExhaustedError extends Error {
  override readonly name = 'RetriesExhaustedError';
  readonly attempts: number;
  readonly elapsedMs: number;

  constructor(attempts: number, elapsedMs: number, why: string, cause: unknown) {
    super(`gave up after ${attempts} attempts in ${Math.round(elapsedMs)} ms (${why}): ${String(cause)}`, { cause });
    this.attempts = attempts;
    this.elapsedMs = elapsedMs;
  }
}

/**
 * Allows about one repetition for every ten calls that went well, and a few at once: a server that fails is not asked many times as
 * often as one that works.
 */
export class RetryBudget {
  readonly #most: number;
  readonly #earned: number;
  #left: number;

  constructor({ atOnce = 10, perSuccess = 0.1 }: { atOnce?: number; perSuccess?: number } = {}) {
    this.#most = atOnce;
    this.#earned = perSuccess;
    this.#left = atOnce;
  }

  succeeded(): void {
    this.#left = Math.min(this.#most, this.#left + this.#earned);
  }

  /** Whether one more repetition is in it. */
  take(): boolean {
    if (this.#left < 1) return false;
    this.#left--;
    return true;
  }
}

/**
 * Runs `work` until it succeeds. Between attempts it waits a random part of a pause that doubles, so that those who failed together
 * do not come back together. What is not worthwhile is thrown as it is, RetriesExhaustedError when attempts or budget are spent.
 */
export async function retry<T>(work: (attempt: number) => Promise<T>, options: RetryOptions = {}): Promise<T> {
  const { attempts = 5, baseMs = 50, maxMs = 5_000, budget, worthwhile, onRetry, signal } = options;
  const { clock = systemClock, random = systemRandom } = options;
  if (!Number.isInteger(attempts) || attempts < 1)
    throw new RangeError(`attempts must be an integer above 0, got ${attempts}`);
  const begin = clock.monotonic();
  for (let attempt = 1; ; attempt++) {
    signal?.throwIfAborted();
    try {
      const result = await work(attempt);
      budget?.succeeded();
      return result;
    } catch (error) {
      if (worthwhile?.(error) === false) throw error;
      const spent = attempt === attempts ? 'attempts' : budget?.take() === false ? 'budget' : undefined;
      if (spent !== undefined)
        throw new RetriesExhaustedError(attempt, clock.monotonic() - begin, `${spent} spent`, error);
      const pauseMs = random.next() * Math.min(maxMs, baseMs * 2 ** (attempt - 1));
      onRetry?.(error, attempt, pauseMs);
      await clock.sleep(pauseMs, signal);
    }
  }
}
