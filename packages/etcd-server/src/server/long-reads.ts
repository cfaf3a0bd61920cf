/**
 * Serializes large reads. Each holds a list of all its results, and several such lists at once can stall a leader for
 * seconds.
 */
export class LongReads {
  #last: Promise<void> = Promise.resolve();

  /** Waits for the earlier reads. Resolves with the function to call when this read is done. */
  async enter(): Promise<() => void> {
    const before = this.#last;
    let leave = (): void => undefined;
    this.#last = new Promise((resolve) => (leave = resolve));
    await before;
    return leave;
  }
}
