import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { MemEntry } from '../state/membuffer/mem-buffer.js';
import { planMutations } from './mutation-plan.js';
import type { MutationPlan, PlanOptions } from './mutation-plan.js';

/** So many entries are planned in one turn of the event loop: a few milliseconds. */
export const entriesPerTurn = 8192;

/** As `planMutations`, while other calls go on. Nobody may change the entries meanwhile. */
export async function planInTurns(
  entries: readonly MemEntry[],
  options: PlanOptions,
  clock: Pick<Clock, 'nextTurn'>,
): Promise<MutationPlan> {
  const mutations: kvrpcpb.Mutation[] = [];
  const locked: boolean[] = [];
  let primary = -1;
  let bytes = 0;
  for (let from = 0; from < entries.length; from += entriesPerTurn) {
    const part = planMutations(entries.slice(from, from + entriesPerTurn), options);
    if (primary < 0 && part.primary >= 0) primary = mutations.length + part.primary;
    mutations.push(...part.mutations);
    locked.push(...part.locked);
    bytes += part.bytes;
    await new Promise<void>((resolve) => clock.nextTurn(resolve));
  }
  return { mutations, locked, primary, bytes };
}
