interface AppliedRead {
  readonly index: number;
  readonly run: () => void;
}

/** Reads that wait until their replica has applied up to their read index. */
export class AppliedReads {
  #waiting: AppliedRead[] = [];

  get size(): number {
    return this.#waiting.length;
  }

  wait(index: number, run: () => void): void {
    this.#waiting.push({ index, run });
  }

  /** Runs the reads whose read index is at most `index`, in arrival order. */
  applied(index: number): void {
    if (this.#waiting.length === 0) return;
    const due = this.#waiting.filter((read) => read.index <= index);
    if (due.length === 0) return;
    this.#waiting = this.#waiting.filter((read) => read.index > index);
    for (const read of due) read.run();
  }

  clear(): void {
    this.#waiting = [];
  }
}
