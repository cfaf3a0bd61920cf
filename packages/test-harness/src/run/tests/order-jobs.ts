import { SeededRandom } from '@tikv-client/runtime';
import type { Job } from './job.js';

/** One share of the jobs, for `--shard`. */
export interface Shard {
  /** Counted from 1. */
  readonly part: number;
  readonly parts: number;
}

/** Parses a shard such as `2/3`. Throws TypeError. */
export function parseShard(text: string): Shard {
  const [, part, parts] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const shard = { part: Number(part), parts: Number(parts) };
  if (!(shard.part >= 1 && shard.part <= shard.parts))
    throw new TypeError(`must be INDEX/COUNT with INDEX from 1 to COUNT, such as 2/3, got "${text}"`);
  return shard;
}

/** Returns this shard's jobs in the requested order. Each job is in exactly one shard, whatever the order. */
export function orderJobs<Item extends Pick<Job, 'id'>>(
  jobs: readonly Item[],
  {
    order,
    seed,
    shard,
  }: { readonly order: 'listed' | 'random'; readonly seed: number; readonly shard?: Shard | undefined },
): readonly Item[] {
  const own = jobs.filter((_, at) => shard === undefined || at % shard.parts === shard.part - 1);
  if (order === 'listed') return own;
  const random = new SeededRandom(seed).fork('order');
  for (let end = own.length - 1; end > 0; end--) {
    const at = random.below(end + 1);
    const [one, other] = [own[end], own[at]];
    if (one !== undefined && other !== undefined) [own[end], own[at]] = [other, one];
  }
  return own;
}
