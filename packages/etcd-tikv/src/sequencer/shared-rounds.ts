/** Runs an async function without overlap. All callers that arrive during one run (a round) share the next run. */
export class SharedRounds {
  readonly #run: () => Promise<void>;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<void> | undefined;

  constructor(run: () => Promise<void>) {
    this.#run = run;
  }

  /** Settles with the outcome of a round that starts after this call. */
  next(): Promise<void> {
    if (this.#next !== undefined) return this.#next;
    const next = this.#running.then(() => {
      this.#next = undefined;
      return this.#run();
    });
    this.#running = next.catch(() => undefined);
    this.#next = next;
    return next;
  }
}
