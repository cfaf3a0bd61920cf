import { largestAnswerBytes } from '@tikv-client/rpc';
import type { AnswerSize } from '@tikv-client/rpc';
import { answerSizeOf, bytesAfterRefusal, itemsAtOnce } from './answer-size.js';

/** What a read of values asks for in its next attempt: how many of them, and over which connection. */
export class AskedValues {
  readonly #wanted: number;
  readonly #allAtOnce: boolean;
  #count = 0;
  #answer: AnswerSize = 'small';
  /** Which connections have refused an answer to this read for its length. */
  #sharedRefused = false;
  #largeRefused = false;

  /** @param allAtOnce Who asks has settled how many they are. */
  constructor(wanted: number, allAtOnce: boolean) {
    this.#wanted = wanted;
    this.#allAtOnce = allAtOnce;
  }

  /** For a request that cannot ask for less, after its response was too large for the shared connection. */
  static indivisible(): AskedValues {
    return new AskedValues(0, true);
  }

  get count(): number {
    return this.#count;
  }

  /** How large the answer is taken to be. */
  get answer(): AnswerSize {
    return this.#answer;
  }

  /** Before an attempt at a region whose values have been of `valueBytes`. */
  plan(valueBytes: number): void {
    this.#count = this.#allAtOnce ? this.#wanted : itemsAtOnce(this.#wanted, valueBytes);
    if (this.#sharedRefused) this.#answer = 'large';
    else this.#answer = this.#largeRefused ? 'small' : answerSizeOf(this.#count, valueBytes);
  }

  /**
   * After an answer that was longer than its connection takes: asked for in the same way it would be again. Returns what the region's
   * values have to be taken for, so that fewer are asked for; `elsewhere` if the same goes over the other connection, and
   * `never` if both have refused it.
   */
  refused(valueBytes: number): number | 'elsewhere' | 'never' {
    const wasLarge = this.#answer === 'large';
    if (wasLarge && this.#count > 1) return bytesAfterRefusal(valueBytes, this.#count, largestAnswerBytes);
    // On the shared one it may have been the answer to another; the other one takes less, but nobody waits there.
    if (wasLarge) this.#largeRefused = true;
    else this.#sharedRefused = true;
    return this.#largeRefused && this.#sharedRefused ? 'never' : 'elsewhere';
  }
}
