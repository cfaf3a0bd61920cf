import { clientName } from './simulated-fault.js';
import type { SimulatedFault } from './simulated-fault.js';

/** A client cannot reach any member of PD. */
export const partitionClientFromPd: SimulatedFault<{ readonly client: string }> = {
  name: 'partition-client-from-pd',
  draw: (random, { clients, hostOf = clientName }) => ({ client: hostOf(random.below(clients)) }),
  perform: async ({ cluster, links }, { client }) => links.partition({ from: [client], to: cluster.pdEndpoints }),
  describe: ({ client }) => `${client} is cut off from PD`,
};
