import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** Merges the region that contains a key into an adjacent region. Fails if the region has no neighbour. */
export const merge: TikvFault<'merge', { readonly key: Uint8Array }> = {
  name: 'merge',
  lasts: false,
  draw: (random, { keys }) => ({ key: pick(random, keys, 'keys') }),
  read: (fields) => ({ key: fields.key('key') }),
  perform: async (cluster, { key }) => {
    const regions = cluster.regions();
    const at = regions.findLastIndex(({ startKey }) => Buffer.compare(startKey, key) <= 0);
    const [source, target] = [regions[at], regions[at + 1] ?? regions[at - 1]];
    if (source === undefined || target === undefined) throw new Error('the region has no neighbour');
    await cluster.mergeRegions(source.id, target.id);
    return () => undefined;
  },
  describe: () => 'a region merges into its neighbour',
};
