import { createHash } from 'node:crypto';
import type { DumpPair } from './dump-format.js';

/** About 30 MiB of memory. */
const defaultMaxFingerprints = 500_000;

/**
 * The pairs that a restore must find when it reads its range back. A dump from a pipe cannot be read twice, so each
 * pair is kept as a fingerprint. Above `maxFingerprints`, a uniform sample is kept, and the other pairs are only counted.
 */
export class ExpectedPairs {
  /** The expiry of each sampled pair that has not been found, by fingerprint. */
  readonly #pending = new Map<number, bigint | undefined>();
  readonly #maxFingerprints: number;
  /** The sample holds the fingerprints that are multiples of this. */
  #stride = 1;
  /** The number of expected pairs without an expiry, less the number of pairs found. */
  #shortfall = 0;

  constructor(maxFingerprints = defaultMaxFingerprints) {
    this.#maxFingerprints = maxFingerprints;
  }

  /** Adds a pair of the dump. */
  expect(pair: DumpPair): void {
    if (pair.expiresAtSeconds === undefined) this.#shortfall += 1;
    const fingerprint = fingerprintOf(pair);
    if (fingerprint % this.#stride === 0) this.#pending.set(fingerprint, pair.expiresAtSeconds);
    while (this.#pending.size > this.#maxFingerprints) {
      this.#stride *= 2;
      for (const kept of this.#pending.keys()) if (kept % this.#stride !== 0) this.#pending.delete(kept);
    }
  }

  /** Records a pair of the target range, which need not be one of the dump's. */
  found(pair: DumpPair): void {
    this.#shortfall -= 1;
    this.#pending.delete(fingerprintOf(pair));
  }

  /** A lower bound on the number of pairs that were not found, without those that expire by `expiredBySeconds`. */
  countMissing(expiredBySeconds: bigint): number {
    let missing = 0;
    for (const expiry of this.#pending.values()) if (expiry === undefined || expiry > expiredBySeconds) missing += 1;
    return Math.max(missing, this.#shortfall);
  }
}

function fingerprintOf({ key, value }: DumpPair): number {
  return createHash('sha256').update(`${key.length}:`).update(key).update(value).digest().readUIntBE(0, 6);
}
