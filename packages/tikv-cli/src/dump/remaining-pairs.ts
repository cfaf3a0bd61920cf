import { equalBytes } from '@tikv-client/codec';
import type { TxnPair } from 'tikv-client';

/**
 * Compares a dump with the data in its target range. A restore commits blocks in key order, so an interrupted one leaves exactly
 * the beginning of the dump. No pair is returned for writing until all existing data has matched.
 */
export class RemainingPairs {
  readonly #existing: AsyncIterator<TxnPair>;
  readonly #conflict: (key: Uint8Array) => Error;
  #isExhausted = false;

  /** `conflict` makes the error for an existing key that is not what the dump has at that position. */
  constructor(existing: AsyncIterator<TxnPair>, conflict: (key: Uint8Array) => Error) {
    this.#existing = existing;
    this.#conflict = conflict;
  }

  /** Returns the pairs of the dump's next block that the target lacks. */
  async of(block: readonly TxnPair[]): Promise<readonly TxnPair[]> {
    for (const [index, { key, value }] of block.entries()) {
      const found = await this.#next();
      if (found === undefined) return block.slice(index);
      if (!equalBytes(found.key, key) || !equalBytes(found.value, value)) throw this.#conflict(found.key);
    }
    return [];
  }

  /** Throws if the target has a key after those compared so far. */
  async assertNoMore(): Promise<void> {
    const found = await this.#next();
    if (found !== undefined) throw this.#conflict(found.key);
  }

  async #next(): Promise<TxnPair | undefined> {
    if (this.#isExhausted) return undefined;
    const next = await this.#existing.next();
    this.#isExhausted = next.done === true;
    return next.done === true ? undefined : next.value;
  }
}
