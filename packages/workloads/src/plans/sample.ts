import type { Random } from '@tikv-client/runtime';

/** Picks up to `count` distinct items at random. */
export function sample<T>(random: Random, from: readonly T[], count: number): T[] {
  const left = [...from];
  const picked: T[] = [];
  while (picked.length < count && left.length > 0) picked.push(...left.splice(random.below(left.length), 1));
  return picked;
}
