import type { metapb } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import { storeEngine } from '@tikv-client/region-cache';
import type { CallLimits } from '@tikv-client/runtime';

/**
 * All TiKV stores, including those that are down or being removed. TiFlash stores are omitted, as they do not serve
 * TiKV's requests.
 */
export async function rowStores(pd: Pick<PdClient, 'getAllStores'>, limits: CallLimits): Promise<metapb.Store[]> {
  const { deadline, signal } = limits;
  const stores = await pd.getAllStores({ deadline, signal });
  return stores.filter((store) => storeEngine(store) === 'tikv');
}
