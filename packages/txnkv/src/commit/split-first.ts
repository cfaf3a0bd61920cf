import type { CallLimits } from '@tikv-client/runtime';
import { firstAtOrAfter } from '../request/key-batches.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { MutationPlan } from './mutation-plan.js';

/** Splits regions at these ascending keys and scatters the parts over the stores. */
export type SplitRegions = (keys: readonly Uint8Array[], limits: CallLimits) => Promise<void>;

/** Maximum wait for the split in milliseconds, and as a fraction of the commit's remaining time. */
const maxWaitMs = 10_000;
const maxWaitFraction = 1 / 4;
const nothing = new Uint8Array(0);

/**
 * Splits a region before a very large write, so that several stores share the load. A failure does not fail the commit.
 * Returns `undefined` if no split is needed.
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
  const limits = { deadline: now + Math.min(maxWaitMs, (deadline - now) * maxWaitFraction), signal };
  const keyAt = (index: number): Uint8Array => mutations[index]?.key ?? nothing;
  try {
    const splitKeys: Uint8Array[] = [];
    for (let from = 0, to = 0; from < mutations.length; from = to) {
      const { endKey } = await requester.cache.locateKey(keyAt(from), limits);
      to = endKey.length === 0 ? mutations.length : firstAtOrAfter(mutations.length, keyAt, endKey);
      if (to - from >= splitFromKeys) splitKeys.push(...splitKeysOf(mutations.slice(from, to), splitBytes));
    }
    if (splitKeys.length > 0) await splitRegions(splitKeys, limits);
  } catch (error) {
    signal?.throwIfAborted();
    logger.warn('could not split regions before a large commit', { error });
  }
}

/** The split keys that divide the writes into parts of `partBytes`. */
function splitKeysOf(writes: MutationPlan['mutations'], partBytes: number): Uint8Array[] {
  const splitKeys: Uint8Array[] = [];
  let bytes = 0;
  for (const { key, value } of writes) {
    bytes += key.length + value.length;
    if (bytes < partBytes) continue;
    splitKeys.push(key);
    bytes = 0;
  }
  return splitKeys;
}
