import type { TikvFault } from './tikv-fault.js';

/** A PD member stops, and restarts when the fault is undone. */
export const pdStop: TikvFault<'pd-stop', { readonly index: number }> = {
  name: 'pd-stop',
  draw: (random, { pds }) => ({ index: random.below(pds) }),
  read: (fields) => ({ index: fields.number('index') }),
  perform: async (cluster, { index }) => {
    await cluster.stopPd(index);
    return () => cluster.startPd(index);
  },
  describe: ({ index }) => `PD member ${index} stops`,
};
