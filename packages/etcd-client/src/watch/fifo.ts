/** A queue with constant amortised cost. `Array.prototype.shift` copies the whole of a large array. */
export class Fifo<T> {
  #back: T[] = [];
  /** In reverse order. */
  #front: T[] = [];

  get length(): number {
    return this.#back.length + this.#front.length;
  }

  push(item: T): void {
    this.#back.push(item);
  }

  shift(): T | undefined {
    if (this.#front.length === 0) [this.#front, this.#back] = [this.#back.toReversed(), []];
    return this.#front.pop();
  }
}
