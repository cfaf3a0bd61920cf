import type { TikvFault } from './tikv-fault.js';

/** PD hears nothing of the stores, and so tells clients of regions and leaders as they were. */
export const pdFreezeHeartbeats: TikvFault<'pd-freeze-heartbeats', object> = {
  name: 'pd-freeze-heartbeats',
  draw: () => ({}),
  read: () => ({}),
  perform: async (cluster) => {
    cluster.freezePdHeartbeats(true);
    return () => cluster.freezePdHeartbeats(false);
  },
  describe: () => 'PD receives no heartbeats',
};
