/** Allocates region and peer ids: from a local counter at first, and from PD once it has started. */
export class LocalIds {
  #next: bigint;
  #source: (() => bigint) | undefined;

  constructor(first: bigint) {
    this.#next = first;
  }

  follow(source: () => bigint): void {
    this.#source = source;
  }

  next(): bigint {
    if (this.#source !== undefined) return this.#source();
    const id = this.#next;
    this.#next += 1n;
    return id;
  }
}
