/** At least this many of the most recently active transactions are remembered, and at most twice as many. */
const generationSize = 16_384;

/**
 * The start timestamps of transactions that may hold locks. Finished transactions need no removal because they send no
 * more requests. Heartbeats keep a long-running transaction from being forgotten.
 */
export class LockHolders {
  #recent = new Set<bigint>();
  #older = new Set<bigint>();

  add(startTs: bigint): void {
    this.#recent.add(startTs);
    if (this.#recent.size < generationSize) return;
    this.#older = this.#recent;
    this.#recent = new Set();
  }

  has(startTs: bigint): boolean {
    return this.#recent.has(startTs) || this.#older.has(startTs);
  }
}
