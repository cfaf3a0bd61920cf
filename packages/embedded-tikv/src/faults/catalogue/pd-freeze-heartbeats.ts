import type { TikvFault } from './tikv-fault.js';

/** PD receives no heartbeats, so it gives clients outdated regions and leaders. */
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
