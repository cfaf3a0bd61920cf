/** The operations in progress on one disk. The disk makes no progress for as long as `oldest` stays the same. */
export class PendingIo {
  readonly #operations = new Set<object>();

  get oldest(): object | undefined {
    return this.#operations.values().next().value;
  }

  /** Returns `result`. If it is a promise, it is in progress until it settles. */
  track<Result>(result: Result): Result {
    if (result instanceof Promise) {
      const forget = (): void => void this.#operations.delete(result);
      this.#operations.add(result);
      result.then(forget, forget);
    }
    return result;
  }
}
