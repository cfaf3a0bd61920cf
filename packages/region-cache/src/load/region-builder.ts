import type { metapb } from '@tikv-client/kvproto';
import type { RegionInfo } from '../loader.js';
import type { Replica } from '../region/region.js';
import { Region } from '../region/region.js';
import { clampBuckets } from '../region/buckets.js';
import type { StoreCache } from '../store/store-cache.js';
import { storeEngine } from '../store/store-engine.js';

/**
 * Builds a cache entry from PD's description of a region. It omits peers on TiFlash, on removed stores and on stores
 * without an address. It also omits down peers and witnesses, unless they lead. Resolves to `undefined` if no peer is
 * left.
 *
 * Stores that are new or were removed are first looked up in PD. Without such stores, no request is sent.
 */
export async function buildRegion(info: RegionInfo, stores: StoreCache): Promise<Region | undefined> {
  const { meta } = info;
  const inDoubt = meta.peers.map((peer) => stores.get(peer.storeId)).filter((store) => stores.isInDoubt(store));
  if (inDoubt.length > 0) await Promise.all(inDoubt.map(async (store) => stores.resolve(store)));
  const down = new Set(info.downPeers.map((peer) => peer.id));
  const leaderId = info.leader?.id;
  const replicas: Replica[] = [];
  for (const peer of meta.peers) {
    const store = stores.get(peer.storeId);
    if (store.state === 'tombstone' || store.address === '' || storeEngine(store) !== 'tikv') continue;
    if (down.has(peer.id) && peer.id !== leaderId) continue;
    if (peer.isWitness && peer.id !== leaderId) continue;
    replicas.push({ peer: copyPeer(peer), store, storeEpoch: store.failEpoch });
  }
  if (replicas.length === 0) return undefined;
  const leader = Math.max(
    0,
    replicas.findIndex((replica) => replica.peer.id === leaderId),
  );
  const region = new Region({
    meta,
    replicas,
    leader,
    buckets: undefined,
    downPeers: info.downPeers,
    pendingPeers: info.pendingPeers,
  });
  region.buckets = clampBuckets(info.buckets, region);
  return region;
}

function copyPeer(peer: metapb.Peer): metapb.Peer {
  return { ...peer };
}
