import type { SqlServer } from '../sql/connection.js';
import type { ErrorClass } from '../sql/error-class.js';
import { SqlError } from '../sql/sql-error.js';
import { SessionPool } from '../session/session-pool.js';
import type { PooledSession, SessionPoolOptions } from '../session/session-pool.js';
import { CircuitBreaker, CircuitOpenError } from './circuit-breaker.js';
import type { CircuitBreakerOptions, CircuitState } from './circuit-breaker.js';
import { retry, RetryBudget } from './retry.js';
import type { RetryOptions } from './retry.js';

/** Options of {@link ResilientSessions}. */
export interface ResilientSessionsOptions {
  /** Options of the session pool. */
  readonly pool?: Omit<SessionPoolOptions, 'clock'> | undefined;
  /** The retry policy. */
  readonly retry?: Omit<RetryOptions, 'shouldRetry' | 'worthwhile' | 'clock' | 'random'> | undefined;
  /** Options of the circuit breaker. Here, `recoveryMs` defaults to 1,000. */
  readonly breaker?: Omit<CircuitBreakerOptions, 'counts' | 'clock'> | undefined;
  /** The clock for the pool, the retries and the circuit breaker. Default: the system clock. */
  readonly clock?: RetryOptions['clock'];
  /** The source of retry jitter. Default: system randomness. */
  readonly random?: RetryOptions['random'];
}

/**
 * The error for an operation that failed permanently. `cause` is the last failure, and {@link sqlErrorOf} finds the
 * server's error in it.
 */
export class OperationError extends Error {
  override readonly name = 'OperationError';
  /** The operation's name, as passed to `run`. */
  readonly operation: string;
  /** The server's address. */
  readonly address: string;

  constructor(operation: string, address: string, cause: unknown) {
    super(`${operation} on ${address}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.operation = operation;
    this.address = address;
  }
}

/** Error classes that indicate a problem with the server rather than the statement. */
const serverSide: ReadonlySet<ErrorClass> = new Set(['connection', 'busy']);

/** A session pool with retries and a circuit breaker, for a server that may be restarted or overloaded. */
export class ResilientSessions implements AsyncDisposable {
  readonly #server: SqlServer;
  readonly #options: ResilientSessionsOptions;
  readonly #pool: SessionPool;
  readonly #breaker: CircuitBreaker;
  readonly #budget: RetryBudget;

  constructor(server: SqlServer, options: ResilientSessionsOptions = {}) {
    const { clock } = options;
    this.#server = server;
    this.#options = options;
    this.#pool = new SessionPool(server, { ...options.pool, clock });
    // The attempts of one call can open the circuit, so it must not stay open for much longer than a restart takes.
    const recoveryMs = options.breaker?.recoveryMs ?? 1_000;
    this.#breaker = new CircuitBreaker({ ...options.breaker, recoveryMs, counts: isServerFailure, clock });
    this.#budget = options.retry?.budget ?? new RetryBudget();
  }

  /** The state of the circuit breaker. */
  get state(): CircuitState {
    return this.#breaker.state;
  }

  /**
   * Runs `work` on a pooled session, and reruns all of it if the server was unreachable or busy. `work` must be
   * idempotent. Rejects with OperationError.
   */
  async run<T>(operation: string, work: (session: PooledSession) => Promise<T>): Promise<T> {
    const { clock, random } = this.#options;
    const once = (): Promise<T> =>
      this.#breaker.run(async () => {
        try {
          await using session = await this.#pool.acquire(operation);
          return await work(session);
        } catch (error) {
          // A restart breaks the idle connections too, and each would cost an attempt or a trial of the breaker.
          if (sqlErrorOf(error)?.class === 'connection') await this.#pool.closeIdle();
          throw error;
        }
      });
    try {
      return await retry(once, {
        budget: this.#budget,
        ...this.#options.retry,
        clock,
        random,
        shouldRetry: (error) => !(error instanceof CircuitOpenError) && isServerFailure(error),
      });
    } catch (error) {
      throw new OperationError(operation, this.#server.address, error);
    }
  }

  /** Closes the pool. */
  close(): Promise<void> {
    return this.#pool.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Returns the first SqlError in an error's `cause` chain, or undefined if there is none. */
export function sqlErrorOf(error: unknown): SqlError | undefined {
  for (let one = error; one instanceof Error; one = one.cause) if (one instanceof SqlError) return one;
  return undefined;
}

function isServerFailure(error: unknown): boolean {
  const root = sqlErrorOf(error);
  return root !== undefined && serverSide.has(root.class);
}
