import type { metapb, pdpb } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import type { RegionInfo } from './pd-client.js';

/** The part that GetRegion, ScanRegions and QueryRegion have in common. */
interface RegionResponse {
  readonly region: metapb.Region | undefined;
  readonly leader: metapb.Peer | undefined;
  readonly downPeers: readonly pdpb.PeerStats[];
  readonly pendingPeers: readonly metapb.Peer[];
  readonly buckets: metapb.Buckets | undefined;
}

/**
 * A region from PD. Its JSON form is built only on demand, in `toJSON`, because the region cache loads
 * hundreds of thousands of regions.
 */
class KnownRegion implements RegionInfo {
  readonly meta: metapb.Region;
  readonly leader: metapb.Peer | undefined;
  readonly downPeers: metapb.Peer[];
  readonly pendingPeers: metapb.Peer[];
  readonly buckets: metapb.Buckets | undefined;

  constructor(region: metapb.Region, { leader, downPeers, pendingPeers, buckets }: RegionResponse) {
    this.meta = { ...region, startKey: ownBytes(region.startKey), endKey: ownBytes(region.endKey) };
    this.leader = leader === undefined || leader.id === 0n ? undefined : leader;
    this.downPeers = downPeers.map(({ peer }) => peer).filter((peer) => peer !== undefined);
    this.pendingPeers = [...pendingPeers];
    this.buckets = buckets === undefined ? undefined : { ...buckets, keys: buckets.keys.map(ownBytes) };
  }

  toJSON(): object {
    const { meta, leader, downPeers, pendingPeers, buckets } = this;
    return jsonReady({ meta, leader, downPeers, pendingPeers, buckets });
  }
}

/** Converts a response, or returns `undefined` if it has no region. PD represents a missing leader as an empty peer. */
export function regionOf(response: RegionResponse): RegionInfo | undefined {
  const { region } = response;
  return region === undefined || region.id === 0n ? undefined : new KnownRegion(region, response);
}

/** Copies a decoded key, because the key is a view that would retain the response's whole network buffer. */
function ownBytes(key: Uint8Array): Uint8Array {
  return new Uint8Array(key);
}

/** Converts a scan response. Older PDs fill only `regionMetas` and `leaders`. */
export function regionsOf(response: pdpb.ScanRegionsResponse): RegionInfo[] {
  const full = response.regions.map(regionOf).filter((region) => region !== undefined);
  if (full.length > 0) return full;
  return response.regionMetas.flatMap((region, i) => {
    const info = regionOf({ region, leader: response.leaders[i], downPeers: [], pendingPeers: [], buckets: undefined });
    return info === undefined ? [] : [info];
  });
}
