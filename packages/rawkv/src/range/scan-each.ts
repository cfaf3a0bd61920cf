import type { RegionRequester } from '@tikv-client/region-request';
import { followSignals } from '@tikv-client/runtime';
import type { RawPair } from '../arguments/raw-types.js';
import type { ScanPlan } from './scan-plan.js';
import { scanAll } from './scanner.js';
import type { PageLimits } from './scanner.js';

/** Reads at most `limit` pairs for each plan, `concurrency` plans at a time. The first failure cancels the others. */
export async function scanEach(
  requester: RegionRequester,
  plans: readonly ScanPlan[],
  { limit, concurrency }: { readonly limit: number; readonly concurrency: number },
  { deadline, signal }: PageLimits,
): Promise<RawPair[][]> {
  const failed = new AbortController();
  const following = followSignals(signal, failed.signal);
  const limits = { deadline, signal: following.signal };
  const found: RawPair[][] = plans.map(() => []);
  const waiting = plans.entries();
  const work = async (): Promise<void> => {
    for (const [index, plan] of waiting) found[index] = await scanAll(requester, plan, limit, limits);
  };
  try {
    await Promise.all(Array.from({ length: Math.min(concurrency, plans.length) }, work));
    return found;
  } catch (error) {
    failed.abort(error);
    throw error;
  } finally {
    following.release();
  }
}
