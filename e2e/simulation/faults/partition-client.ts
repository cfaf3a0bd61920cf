import { clientName } from './simulated-fault.js';
import type { SimulatedFault } from './simulated-fault.js';

interface Details {
  readonly client: string;
  readonly storeId: bigint;
  readonly oneWay: 'no' | 'toStore' | 'toClient';
  readonly effect: 'stall' | 'break';
}

/** A client and a store are partitioned, in one or both directions. */
export const partitionClient: SimulatedFault<Details> = {
  name: 'partition-client',
  draw: (random, { clients, hostOf = clientName, storeIds }) => ({
    client: hostOf(random.below(clients)),
    storeId: storeIds[random.below(storeIds.length)] ?? 0n,
    oneWay: (['no', 'toStore', 'toClient'] as const)[random.below(3)] ?? 'no',
    effect: random.below(2) === 0 ? 'stall' : 'break',
  }),
  perform: async ({ cluster, links }, { client, storeId, oneWay, effect }) => {
    const store = cluster.stores.find(({ id }) => id === storeId)?.address ?? '';
    const [from, to] = oneWay === 'toClient' ? [store, client] : [client, store];
    return links.partition({ from: [from], to: [to], oneWay: oneWay !== 'no', effect });
  },
  describe: ({ client, storeId, oneWay, effect }) =>
    `${client} and store ${storeId} are cut off${oneWay === 'no' ? '' : `, ${oneWay} alone`}, connections ${effect}`,
};
