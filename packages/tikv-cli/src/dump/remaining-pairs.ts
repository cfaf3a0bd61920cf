import { compareBytes, equalBytes } from '@tikv-client/codec';
import type { DumpPair } from './dump-format.js';

/** Compares a dump with the data in its target range, both in key order. */
export class RemainingPairs {
  readonly #existing: AsyncIterator<DumpPair>;
  readonly #conflict: (key: Uint8Array) => Error;
  #next: IteratorResult<DumpPair> | undefined;

  /** `conflict` makes the error for an existing key that an interrupted restore cannot have left. */
  constructor(existing: AsyncIterator<DumpPair>, conflict: (key: Uint8Array) => Error) {
    this.#existing = existing;
    this.#conflict = conflict;
  }

  /**
   * Returns the pairs of the dump's next block that the target lacks. With `allowGaps`, the target may still have later
   * keys that have not been compared, which `assertNoMore` detects.
   *
   * An interrupted transactional restore leaves exactly the first keys of the dump. An interrupted raw restore can
   * leave gaps, because raw keys expire and their batches are not atomic.
   */
  async of(block: readonly DumpPair[], { allowGaps }: { readonly allowGaps: boolean }): Promise<readonly DumpPair[]> {
    const missing: DumpPair[] = [];
    for (const pair of block) {
      const found = await this.#peek();
      if (found === undefined || (allowGaps && compareBytes(found.key, pair.key) > 0)) missing.push(pair);
      else if (isCopy(found, pair)) this.#next = undefined;
      else throw this.#conflict(found.key);
    }
    return missing;
  }

  /** Throws if the target has a key after those compared so far. */
  async assertNoMore(): Promise<void> {
    const found = await this.#peek();
    if (found !== undefined) throw this.#conflict(found.key);
  }

  async #peek(): Promise<DumpPair | undefined> {
    this.#next ??= await this.#existing.next();
    return this.#next.done === true ? undefined : this.#next.value;
  }
}

/**
 * Whether an existing pair is a restored copy of a dump's pair. Both or neither must expire. The expiry times are not
 * compared, because a restored key expires later by the time that its write took.
 */
function isCopy(found: DumpPair, pair: DumpPair): boolean {
  const expiresAlike = (found.expiresAtSeconds === undefined) === (pair.expiresAtSeconds === undefined);
  return expiresAlike && equalBytes(found.key, pair.key) && equalBytes(found.value, pair.value);
}
