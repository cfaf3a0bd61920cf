import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { MemEntry } from '../state/membuffer/mem-buffer.js';
import { planMutations } from './mutation-plan.js';
import type { MutationPlan, PlanOptions } from './mutation-plan.js';

/** Entries planned per event-loop iteration, which takes a few milliseconds. */
export const entriesPerChunk = 8192;

/** Like `planMutations`, but yields to the event loop between chunks. The entries must not change meanwhile. */
export async function planInChunks(
  entries: readonly MemEntry[],
  options: PlanOptions,
  clock: Pick<Clock, 'nextTurn'>,
): Promise<MutationPlan> {
  const mutations: kvrpcpb.Mutation[] = [];
  const locked: boolean[] = [];
  let primary = -1;
  let bytes = 0;
  for (let from = 0; from < entries.length; from += entriesPerChunk) {
    const part = planMutations(entries.slice(from, from + entriesPerChunk), options);
    if (primary < 0 && part.primary >= 0) primary = mutations.length + part.primary;
    mutations.push(...part.mutations);
    locked.push(...part.locked);
    bytes += part.bytes;
    await new Promise<void>((resolve) => clock.nextTurn(resolve));
  }
  return { mutations, locked, primary, bytes };
}
