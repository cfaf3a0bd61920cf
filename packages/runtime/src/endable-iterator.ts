/**
 * A wrapper that lets an async generator be stopped while a `next()` is pending. A generator's own `return` and `throw`
 * wait for that `next()`. The wrapper's `return` and `throw` first call `end`, which must make the pending `next()`
 * settle.
 */
export class EndableIterator<T> implements AsyncIterableIterator<T> {
  readonly #steps: AsyncGenerator<T, void, undefined>;
  readonly #end: () => void;

  constructor(steps: AsyncGenerator<T, void, undefined>, end: () => void) {
    this.#steps = steps;
    this.#end = end;
  }

  /** Returns the generator's next result. */
  next(): Promise<IteratorResult<T, void>> {
    return this.#steps.next();
  }

  /** Calls `end`, then finishes the generator. */
  return(): Promise<IteratorResult<T, void>> {
    this.#end();
    return this.#steps.return();
  }

  /** Calls `end`, then throws `error` into the generator. */
  throw(error: unknown): Promise<IteratorResult<T, void>> {
    this.#end();
    return this.#steps.throw(error);
  }

  /** Returns this iterator. */
  [Symbol.asyncIterator](): this {
    return this;
  }
}
