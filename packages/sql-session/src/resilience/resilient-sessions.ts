import type { SqlServer } from '../sql/connection.js';
import type { ErrorClass } from '../sql/error-class.js';
import { SqlError } from '../sql/sql-error.js';
import { SessionPool } from '../session/session-pool.js';
import type { PooledSession, SessionPoolOptions } from '../session/session-pool.js';
import { CircuitBreaker } from './circuit-breaker.js';
import type { CircuitBreakerOptions, CircuitState } from './circuit-breaker.js';
import { retry, RetryBudget } from './retry.js';
import type { RetryOptions } from './retry.js';

export interface ResilientSessionsOptions {
  readonly pool?: Omit<SessionPoolOptions, 'clock'> | undefined;
  readonly retry?: Omit<RetryOptions, 'worthwhile' | 'clock' | 'random'> | undefined;
  readonly breaker?: Omit<CircuitBreakerOptions, 'counts' | 'clock'> | undefined;
  readonly clock?: RetryOptions['clock'];
  readonly random?: RetryOptions['random'];
}

/** An operation failed for good. `cause` is the last failure; `sqlErrorOf` finds the server's. */
export class OperationError extends Error {
  override readonly name = 'OperationError';
  readonly operation: string;
  /** The server's address. */
  readonly address: string;

  constructor(operation: string, address: string, cause: unknown) {
    super(`${operation} on ${address}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.operation = operation;
    this.address = address;
  }
}

/** What speaks against the server, not against the statement. */
const serverSide: ReadonlySet<ErrorClass> = new Set(['connection', 'busy']);

/** Sessions for a server that comes and goes: broken ones are replaced, calls repeated, and spared while it is down. */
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
    this.#breaker = new CircuitBreaker({ ...options.breaker, counts: speaksAgainstServer, clock });
    this.#budget = options.retry?.budget ?? new RetryBudget();
  }

  /** Of the breaker before the server. */
  get state(): CircuitState {
    return this.#breaker.state;
  }

  /**
   * Runs `work` on a session of its own, and all of it again when the server was gone or busy: it must be harmless twice. Rejects with
   * OperationError.
   */
  async run<T>(operation: string, work: (session: PooledSession) => Promise<T>): Promise<T> {
    const { clock, random } = this.#options;
    const once = (): Promise<T> =>
      this.#breaker.run(async () => {
        await using session = await this.#pool.acquire(operation);
        return await work(session);
      });
    try {
      return await retry(once, {
        budget: this.#budget,
        ...this.#options.retry,
        clock,
        random,
        worthwhile: speaksAgainstServer,
      });
    } catch (error) {
      throw new OperationError(operation, this.#server.address, error);
    }
  }

  close(): Promise<void> {
    return this.#pool.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** The server's error at the root of another one, however often it was wrapped. */
export function sqlErrorOf(error: unknown): SqlError | undefined {
  for (let one = error; one instanceof Error; one = one.cause) if (one instanceof SqlError) return one;
  return undefined;
}

function speaksAgainstServer(error: unknown): boolean {
  const root = sqlErrorOf(error);
  return root !== undefined && serverSide.has(root.class);
}
