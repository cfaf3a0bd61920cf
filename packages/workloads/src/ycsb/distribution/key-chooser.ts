import type { Random } from '@tikv-client/runtime';
import { fnv64 } from './fnv64.js';
import { Zipfian, ycsbTheta } from './zipfian.js';

/** A distribution over records, which are numbered from 0 in insertion order. */
export interface KeyChooser {
  /** Picks a record number less than `records`. */
  next(random: Random, records: number): number;
}

/** The uniform distribution. */
export function uniform(): KeyChooser {
  return { next: (random, records) => random.below(records) };
}

/**
 * YCSB's scrambled zipfian samples from ten billion items and hashes them. The normalizer for that count is a constant.
 */
const scrambledItems = 10_000_000_000;
const scrambledZeta = 26.46902820178302;

/** Zipfian popularity, with the popular records scattered over the whole key space. */
export function scrambledZipfian(): KeyChooser {
  const zipfian = new Zipfian(scrambledItems, ycsbTheta, scrambledZeta);
  return { next: (random, records) => Number(fnv64(zipfian.next(random)) % BigInt(records)) };
}

/** Zipfian by age: the newest record is the most popular. */
export function latest(): KeyChooser {
  let zipfian: Zipfian | undefined;
  return {
    next(random, records) {
      zipfian ??= new Zipfian(records);
      zipfian.growTo(records);
      return Math.max(0, records - 1 - zipfian.next(random));
    },
  };
}
