/** Requests messages from grpc-js one at a time, and pauses while the consumer is busy. */
export class Reading {
  readonly #call: { startRead(): void };
  #isHeld = false;
  #isWanted = false;

  constructor(call: { startRead(): void }) {
    this.#call = call;
  }

  next(): void {
    if (this.#isHeld) this.#isWanted = true;
    else this.#call.startRead();
  }

  hold(): void {
    this.#isHeld = true;
  }

  release(): void {
    this.#isHeld = false;
    if (!this.#isWanted) return;
    this.#isWanted = false;
    this.#call.startRead();
  }
}
