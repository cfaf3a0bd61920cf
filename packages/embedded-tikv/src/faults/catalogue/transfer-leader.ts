import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

interface Details {
  /** A key in the region whose leader moves. */
  readonly key: Uint8Array;
  /** The preferred target. Another store is used if this one has no replica that can lead. */
  readonly storeId: bigint | undefined;
}

/** Moves the leader of the region that contains a key. Fails if no other replica can take over yet. */
export const transferLeader: TikvFault<'transfer-leader', Details> = {
  name: 'transfer-leader',
  lasts: false,
  draw: (random, { keys, storeIds }) => ({
    key: pick(random, keys, 'keys'),
    storeId: pick(random, storeIds, 'storeIds'),
  }),
  read: (fields) => ({ key: fields.key('key'), storeId: fields.optional('store_id', (name) => fields.id(name)) }),
  perform: async (cluster, { key, storeId }) => {
    const region = cluster.regions().findLast(({ startKey }) => Buffer.compare(startKey, key) <= 0);
    const others = (region?.storeIds ?? []).filter((id) => id !== region?.leaderStoreId);
    const inOrder = [...others.filter((id) => id === storeId), ...others.filter((id) => id !== storeId)];
    if (region === undefined || !inOrder.some((id) => cluster.transferLeader(region.id, id))) {
      throw new Error('no other replica of the region can lead it yet');
    }
    return () => undefined;
  },
  describe: () => 'the leader of a region moves',
};
