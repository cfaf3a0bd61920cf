import type { TikvFault } from './tikv-fault.js';

/** PD's members keep running without a leader, so clients get no timestamps or regions. */
export const pdLeaderless: TikvFault<'pd-leaderless', object> = {
  name: 'pd-leaderless',
  draw: () => ({}),
  read: () => ({}),
  perform: async (cluster) => {
    cluster.setPdLeaderless(true);
    return () => cluster.setPdLeaderless(false);
  },
  describe: () => 'PD loses its leader',
};
