import type { metapb } from '@tikv-client/kvproto';

/** PD lists TiFlash nodes as stores. A `tiflash` node holds learner peers; a `tiflash_compute` node holds no data. */
export type StoreEngine = 'tikv' | 'tiflash' | 'tiflash_compute';

/** Reads a store's `engine` label. Only `tikv` stores serve key-value requests and the gRPC health service. */
export function storeEngine({ labels }: { readonly labels: readonly metapb.StoreLabel[] }): StoreEngine {
  const engine = labels.find(({ key }) => key === 'engine')?.value ?? '';
  if (engine === 'tiflash_compute') return engine;
  return engine.startsWith('tiflash') ? 'tiflash' : 'tikv';
}
