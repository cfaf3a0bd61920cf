import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { clientName } from './simulated-fault.js';
import type { SimulatedFault } from './simulated-fault.js';

const causes = ['stores stop', 'stores are partitioned', 'stores are busy', 'clients are cut off'] as const;

interface Details {
  readonly cause: (typeof causes)[number];
  readonly hosts: readonly string[];
}

/** No client gets a response from any store. */
export const tikvOutage: SimulatedFault<Details> = {
  name: 'tikv-outage',
  share: 2,
  draw: (random, { clients, hostOf = clientName }) => ({
    cause: causes[random.below(causes.length)]!,
    hosts: Array.from({ length: clients }, (_, at) => hostOf(at)),
  }),
  perform: async ({ cluster, links }, { cause, hosts }) => {
    if (cause === 'clients are cut off') {
      return links.partition({
        from: hosts,
        to: [...cluster.pdEndpoints, ...cluster.stores.map(({ address }) => address)],
      });
    }
    const setAll = async (isDown: boolean): Promise<void> => {
      for (const { id } of cluster.stores) await setStore(cluster, id, cause, isDown);
    };
    await setAll(true);
    return () => setAll(false);
  },
  describe: ({ cause }) => `all ${cause}`,
};

async function setStore(cluster: EmbeddedCluster, id: bigint, cause: Details['cause'], isDown: boolean): Promise<void> {
  if (cause === 'stores stop') await (isDown ? cluster.stopStore(id) : cluster.startStore(id));
  else if (cause === 'stores are busy') cluster.setStoreBusy(id, isDown);
  else if (isDown) cluster.partitionStore(id);
  else cluster.healStore(id);
}
