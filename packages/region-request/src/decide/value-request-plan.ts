import { largestAnswerBytes } from '@tikv-client/rpc';
import type { AnswerSize } from '@tikv-client/rpc';
import { responseSizeOf, bytesAfterOverflow, itemsAtOnce } from './response-size.js';

/**
 * Plans the next attempt of a read: how many values to request, and whether to use the connection that is shared with
 * other requests or the separate connection for large responses.
 */
export class ValueRequestPlan {
  readonly #wanted: number;
  readonly #allAtOnce: boolean;
  #count = 0;
  #responseSize: AnswerSize = 'small';
  /** Which connections have rejected a response to this read as too large. */
  #sharedOverflowed = false;
  #largeOverflowed = false;

  /** @param allAtOnce The caller has fixed the number of values. */
  constructor(wanted: number, allAtOnce: boolean) {
    this.#wanted = wanted;
    this.#allAtOnce = allAtOnce;
  }

  /** For a request that cannot be split, after its response was too large for the shared connection. */
  static indivisible(): ValueRequestPlan {
    return new ValueRequestPlan(0, true);
  }

  get count(): number {
    return this.#count;
  }

  /** The expected size of the response. */
  get answer(): AnswerSize {
    return this.#responseSize;
  }

  /** Plans an attempt on a region whose estimated value size is `valueBytes`. */
  plan(valueBytes: number): void {
    this.#count = this.#allAtOnce ? this.#wanted : itemsAtOnce(this.#wanted, valueBytes);
    if (this.#sharedOverflowed) this.#responseSize = 'large';
    else this.#responseSize = this.#largeOverflowed ? 'small' : responseSizeOf(this.#count, valueBytes);
  }

  /**
   * Handles a response that exceeded its connection's receive limit, which an identical retry would do again. Returns
   * one of:
   *
   * - A higher value size estimate, so that the retry requests fewer values.
   * - `elsewhere`, to retry on the other connection: the shared one, or the one for large responses.
   * - `never`, if both connections have rejected the response.
   */
  refused(valueBytes: number): number | 'elsewhere' | 'never' {
    const wasLarge = this.#responseSize === 'large';
    if (wasLarge && this.#count > 1) return bytesAfterOverflow(valueBytes, this.#count, largestAnswerBytes);
    // On the shared connection, the oversized response may have been another call's. The separate connection has a
    // lower limit, but blocks no other calls.
    if (wasLarge) this.#largeOverflowed = true;
    else this.#sharedOverflowed = true;
    return this.#largeOverflowed && this.#sharedOverflowed ? 'never' : 'elsewhere';
  }
}
