import type { CallLimits } from '@tikv-client/runtime';
import { firstAtOrAfter } from '../request/key-batches.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { MutationPlan } from './mutation-plan.js';

/** Splits regions at these ascending keys and scatters the parts over the stores. */
export type SplitRegions = (keys: readonly Uint8Array[], limits: CallLimits) => Promise<void>;

/** The commit goes on without it after that, ms, and after this part of the time that it has. */
const patienceMs = 10_000;
const patiencePart = 1 / 4;
const nothing = new Uint8Array(0);

/**
 * Before a commit writes very much to one region, splits it into parts that stores can share: one alone would soon be too busy. Whatever
 * goes wrong here is no obstacle to the commit. Undefined: it does not write that much.
 */
export function splitFirst(
  components: ReadComponents & { readonly splitRegions?: SplitRegions | undefined },
  { mutations, bytes }: Pick<MutationPlan, 'mutations' | 'bytes'>,
  limits: CallLimits,
): Promise<void> | undefined {
  const { settings, splitRegions } = components;
  const { splitFromKeys, splitBytes } = settings;
  if (splitRegions === undefined || splitFromKeys === 0 || mutations.length < splitFromKeys) return undefined;
  return bytes < splitBytes ? undefined : split(components, splitRegions, mutations, limits);
}

async function split(
  { requester, settings, clock, logger }: ReadComponents,
  splitRegions: SplitRegions,
  mutations: MutationPlan['mutations'],
  { deadline, signal }: CallLimits,
): Promise<void> {
  const { splitFromKeys, splitBytes } = settings;
  const now = clock.monotonic();
  const limits = { deadline: now + Math.min(patienceMs, (deadline - now) * patiencePart), signal };
  const keyAt = (index: number): Uint8Array => mutations[index]?.key ?? nothing;
  try {
    const borders: Uint8Array[] = [];
    for (let from = 0, to = 0; from < mutations.length; from = to) {
      const { endKey } = await requester.cache.locateKey(keyAt(from), limits);
      to = endKey.length === 0 ? mutations.length : firstAtOrAfter(mutations.length, keyAt, endKey);
      if (to - from >= splitFromKeys) borders.push(...bordersOfParts(mutations.slice(from, to), splitBytes));
    }
    if (borders.length > 0) await splitRegions(borders, limits);
  } catch (error) {
    signal?.throwIfAborted();
    logger.warn('could not split regions before a large commit', { error });
  }
}

/** The keys that parts of so many bytes begin with, but for the first. */
function bordersOfParts(writes: MutationPlan['mutations'], partBytes: number): Uint8Array[] {
  const borders: Uint8Array[] = [];
  let bytes = 0;
  for (const { key, value } of writes) {
    bytes += key.length + value.length;
    if (bytes < partBytes) continue;
    borders.push(key);
    bytes = 0;
  }
  return borders;
}
