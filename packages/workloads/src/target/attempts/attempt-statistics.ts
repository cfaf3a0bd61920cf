import { regionErrorKindOf } from './raw-messages.js';
import type { AttemptInterceptor, RawResponseMessage } from './raw-messages.js';

/** Counters of a client's request attempts. */
export interface AttemptCounts {
  /** The total number of attempts. */
  readonly attempts: number;
  /** The number of attempts after the first of their call. */
  readonly retries: number;
  /** The number of attempts that returned a region error, by kind. */
  readonly regionErrors: Readonly<Record<string, number>>;
  /** The number of attempts without a response, by the error's name and status. */
  readonly failures: Readonly<Record<string, number>>;
}

/** The names of the command that resolves locks, with and without the `Kv` prefix. */
const resolving: ReadonlySet<string> = new Set(['ResolveLock', 'KvResolveLock']);

/** Counters of a TiKV client's attempts, retries and errors, filled in by an interceptor. */
export class AttemptStatistics {
  #attempts = 0;
  #retries = 0;
  #locksResolved = 0;
  readonly #regionErrors: Record<string, number> = {};
  readonly #failures: Record<string, number> = {};

  /** The number of lock resolution requests that received a response. */
  get locksResolved(): number {
    return this.#locksResolved;
  }

  /** The interceptor to install in the client. */
  readonly interceptor: AttemptInterceptor = {
    name: 'attempt-statistics',
    intercept: async (call, next) => {
      this.#attempts += 1;
      if (call.attempt > 1) this.#retries += 1;
      try {
        const response = (await next(call)) as RawResponseMessage;
        if (response.regionError !== undefined) count(this.#regionErrors, regionErrorKindOf(response.regionError));
        else if (resolving.has(call.command.name)) this.#locksResolved += 1;
        return response;
      } catch (error) {
        count(this.#failures, failureName(error));
        throw error;
      }
    },
  };

  /** Returns the current counters. */
  counts(): AttemptCounts {
    return {
      attempts: this.#attempts,
      retries: this.#retries,
      regionErrors: { ...this.#regionErrors },
      failures: { ...this.#failures },
    };
  }
}

function count(counts: Record<string, number>, name: string): void {
  counts[name] = (counts[name] ?? 0) + 1;
}

const statusNames: Readonly<Record<number, string>> = {
  1: 'cancelled',
  4: 'deadline exceeded',
  8: 'resource exhausted',
  14: 'unavailable',
};

function failureName(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  if ('status' in error && typeof error.status === 'number')
    return `rpc ${statusNames[error.status] ?? `status ${error.status}`}`;
  return error.name;
}
