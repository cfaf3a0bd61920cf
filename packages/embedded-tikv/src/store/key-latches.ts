/** Releases a holder's latches, except those that were handed over to another holder (see `releaseOne`). */
export type ReleaseLatches = (except?: ReadonlySet<string>) => void;

/** Per-key latches with FIFO queues. A caller can acquire several keys together. Keys are latin1 strings. */
export class KeyLatches {
  readonly #queues = new Map<string, (() => void)[]>();
  readonly #ignored: boolean;
  #ready: (() => void)[] = [];
  #running = false;

  /** `ignored` enables a deliberate bug for tests: every acquisition succeeds immediately. */
  constructor(ignored = false) {
    this.#ignored = ignored;
  }

  /** Calls `run` once it holds the latches of all keys. `run` must call `release` exactly once. */
  acquire(keys: readonly string[], run: (release: ReleaseLatches) => void): void {
    if (this.#ignored) {
      run(() => undefined);
      return;
    }
    const [only] = keys;
    if (only !== undefined && keys.length === 1 && !this.#queues.has(only)) {
      this.#queues.set(only, []);
      run((except) => this.#release(keys, except));
      return;
    }
    // All callers acquire in sorted order, so they cannot deadlock.
    const wanted = keys.length > 1 ? [...new Set(keys)].sort() : keys;
    let held = 0;
    const next = (): void => {
      for (;;) {
        const key = wanted[held];
        if (key === undefined) return run((except) => this.#release(wanted, except));
        held += 1;
        const queue = this.#queues.get(key);
        if (queue !== undefined) {
          queue.push(next);
          return;
        }
        this.#queues.set(key, []);
      }
    };
    next();
  }

  /** Releases one latch that was handed over by its previous holder. */
  releaseOne(key: string): void {
    if (!this.#ignored) this.#release([key]);
  }

  get size(): number {
    return this.#queues.size;
  }

  #release(keys: readonly string[], except?: ReadonlySet<string>): void {
    for (const key of keys) {
      if (except?.has(key) === true) continue;
      const waiting = this.#queues.get(key)?.shift();
      if (waiting === undefined) this.#queues.delete(key);
      else this.#ready.push(waiting);
    }
    // The next holder may finish synchronously and re-enter. Loop instead, so that a long queue cannot overflow the
    // stack.
    if (this.#running) return;
    this.#running = true;
    try {
      for (let next = this.#ready.shift(); next !== undefined; next = this.#ready.shift()) next();
    } finally {
      this.#running = false;
    }
  }
}
