import { shareSignal } from '../../share-signal.js';

interface Flight {
  readonly controller: AbortController;
  readonly waiters: Set<(outcome: Promise<readonly string[]>) => void>;
}

/** Lookups in flight, by key. Concurrent callers share one lookup. Results are not cached. */
export class SharedLookups {
  readonly #flights = new Map<string, Flight>();
  readonly #lookUp: (key: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly #canCancel: boolean;

  /**
   * @param canCancel Whether `lookUp` obeys its signal, which aborts when the last caller has left. A lookup that
   * cannot be cancelled stays open to later callers, so that retries do not pile up behind it.
   */
  constructor(lookUp: (key: string, signal: AbortSignal) => Promise<readonly string[]>, canCancel: boolean) {
    this.#lookUp = lookUp;
    this.#canCancel = canCancel;
  }

  /** Starts or joins a lookup. Rejects with the signal's reason as soon as it aborts. */
  async get(key: string, signal: AbortSignal | undefined): Promise<string[]> {
    signal?.throwIfAborted();
    const { controller, waiters } = this.#flights.get(key) ?? this.#start(key);
    const found = await new Promise<readonly string[]>((resolve, reject) => {
      const onOutcome = (outcome: Promise<readonly string[]>): void => {
        signal?.removeEventListener('abort', leave);
        resolve(outcome);
      };
      const leave = (): void => {
        waiters.delete(onOutcome);
        reject(signal!.reason as Error);
        if (waiters.size > 0 || !this.#canCancel) return;
        this.#flights.delete(key);
        controller.abort();
      };
      waiters.add(onOutcome);
      if (signal !== undefined) shareSignal(signal).addEventListener('abort', leave, { once: true });
    });
    return [...found];
  }

  #start(key: string): Flight {
    const flight: Flight = { controller: new AbortController(), waiters: new Set() };
    this.#flights.set(key, flight);
    const outcome = this.#lookUp(key, flight.controller.signal);
    const finish = (): void => {
      if (this.#flights.get(key) === flight) this.#flights.delete(key);
      for (const waiter of flight.waiters) waiter(outcome);
    };
    outcome.then(finish, finish);
    return flight;
  }
}
