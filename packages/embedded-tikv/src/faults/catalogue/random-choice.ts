import type { Random } from '@tikv-client/runtime';

export function pick<T>(random: Random, from: readonly T[], what: string): T {
  const one = from[random.below(Math.max(1, from.length))];
  if (one === undefined) throw new RangeError(`${what}: there is no target for the fault`);
  return one;
}

/** A random integer from `from` to `to`, inclusive. */
export function between(random: Random, from: number, to: number): number {
  return from + random.below(to - from + 1);
}
