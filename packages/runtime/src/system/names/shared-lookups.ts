import { addAbortListener, removeAbortListener } from '../../abort-listeners.js';

type Waiters = Set<(outcome: Promise<readonly string[]>) => void>;

/**
 * Lookups in flight, by key. Results are not cached.
 *
 * Node runs only two of the system's lookups at a time by default, and cannot cancel them. Later callers therefore join
 * a lookup, even an abandoned one, so that a slow name occupies one thread however often it is retried.
 */
export class SharedLookups {
  readonly #flights = new Map<string, Waiters>();
  readonly #lookUp: (key: string) => Promise<readonly string[]>;

  constructor(lookUp: (key: string) => Promise<readonly string[]>) {
    this.#lookUp = lookUp;
  }

  /** Starts or joins a lookup. Rejects with the signal's reason as soon as it aborts. */
  async get(key: string, signal: AbortSignal | undefined): Promise<string[]> {
    signal?.throwIfAborted();
    const waiters = this.#flights.get(key) ?? this.#start(key);
    const found = await new Promise<readonly string[]>((resolve, reject) => {
      const onOutcome = (outcome: Promise<readonly string[]>): void => {
        if (signal !== undefined) removeAbortListener(signal, leave);
        resolve(outcome);
      };
      const leave = (): void => {
        waiters.delete(onOutcome);
        reject(signal!.reason as Error);
      };
      waiters.add(onOutcome);
      if (signal !== undefined) addAbortListener(signal, leave);
    });
    return [...found];
  }

  #start(key: string): Waiters {
    const waiters: Waiters = new Set();
    this.#flights.set(key, waiters);
    const outcome = this.#lookUp(key);
    const finish = (): void => {
      this.#flights.delete(key);
      for (const waiter of waiters) waiter(outcome);
    };
    outcome.then(finish, finish);
    return waiters;
  }
}
