/**
 * Visits a map's values round-robin, a bounded number per call, so that the cost of a call does not grow with the map.
 */
export class RoundRobin<T> {
  readonly #all: ReadonlyMap<unknown, T>;
  readonly #maxPerCall: number;
  #rest: Iterator<T>;

  /** `maxPerCall` is the number of values per call. The map may change between and during calls. */
  constructor(all: ReadonlyMap<unknown, T>, maxPerCall: number) {
    this.#all = all;
    this.#maxPerCall = maxPerCall;
    this.#rest = all.values();
  }

  /** Yields the next values, or all of them if the map is within the limit. */
  *next(): Generator<T, void, undefined> {
    if (this.#all.size <= this.#maxPerCall) {
      yield* this.#all.values();
      return;
    }
    for (let count = 0; count < this.#maxPerCall; count += 1) {
      let { done, value } = this.#rest.next();
      if (done === true) {
        this.#rest = this.#all.values();
        ({ done, value } = this.#rest.next());
        if (done === true) return;
      }
      yield value as T;
    }
  }
}
