import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** Splits the region that contains a key, at that key. Does nothing if the key is already a boundary. */
export const split: TikvFault<'split', { readonly key: Uint8Array }> = {
  name: 'split',
  lasts: false,
  draw: (random, { keys }) => ({ key: pick(random, keys, 'keys') }),
  read: (fields) => ({ key: fields.key('key') }),
  perform: async (cluster, { key }) => {
    await cluster.splitRegion(key);
    return () => undefined;
  },
  describe: () => 'a region splits',
};
