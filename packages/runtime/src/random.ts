/** A source of randomness. Use `systemRandom` in production, and a `SeededRandom` in tests and simulations. */
export interface Random {
  /** Returns a uniformly distributed number in [0, 1). */
  next(): number;
  /** Returns a uniformly distributed integer in [0, bound). `bound` must be an integer in [1, 2^32]. */
  below(bound: number): number;
  /** Returns `length` random bytes. */
  bytes(length: number): Uint8Array;
}
