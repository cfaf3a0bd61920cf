import { encodeBytes } from '@tikv-client/codec';
import type { metapb } from '@tikv-client/kvproto';
import { metapb as messages } from '@tikv-client/kvproto';

/** Replicas per region, if there are enough stores. */
export const maxReplicas = 3;

export interface InitialLayout {
  readonly storeIds: readonly bigint[];
  readonly regions: readonly { readonly region: metapb.Region; readonly leader: metapb.Peer }[];
  readonly firstFreeId: bigint;
}

/**
 * Divides the key space into even ranges, and splits them further at `boundaries`. Replicas and leaders are assigned to
 * stores round-robin. Ids are allocated to stores first, then to regions and peers.
 */
export function initialLayout(
  stores: number,
  evenRegions: number,
  boundaries: readonly Uint8Array[] = [],
): InitialLayout {
  const storeIds = Array.from({ length: stores }, (_, i) => BigInt(i + 1));
  let nextId = BigInt(stores + 1);
  const bounds = merged(evenBounds(evenRegions), boundaries);
  const regions = bounds.length;
  const replicas = Math.min(maxReplicas, stores);
  const regionEpoch = {
    // As if the region had started with one peer, and each other peer had been added as a learner and promoted.
    confVer: BigInt(1 + 2 * (replicas - 1)),
    version: BigInt(regions),
  };
  const laid = Array.from({ length: regions }, (_, i) => {
    const id = nextId;
    nextId += 1n;
    const peers = Array.from({ length: replicas }, (_unused, j) => {
      const peer = messages.Peer.fromPartial({ id: nextId, storeId: storeIds[(i + j) % stores] ?? 1n });
      nextId += 1n;
      return peer;
    });
    const startKey = bounds[i] ?? new Uint8Array();
    const endKey = bounds[i + 1] ?? new Uint8Array();
    const region = messages.Region.fromPartial({ id, startKey, endKey, regionEpoch, peers });
    return { region, leader: peers[0] ?? messages.Peer.fromPartial({}) };
  });
  return { storeIds, regions: laid, firstFreeId: nextId };
}

/** The sorted union of the lists. */
function merged(...lists: (readonly Uint8Array[])[]): readonly Uint8Array[] {
  const all = lists.flat().sort((a, b) => Buffer.compare(a, b));
  return all.filter((one, i) => i === 0 || Buffer.compare(one, all[i - 1] ?? one) !== 0);
}

/** The bounds are memcomparable, because transactional clients decode every bound. Raw clients accept any bound. */
function evenBounds(regions: number): readonly Uint8Array[] {
  const bounds: Uint8Array[] = [new Uint8Array()];
  for (let i = 1; i < regions; i += 1) {
    const prefix = Math.floor((0x10000 * i) / regions);
    bounds.push(encodeBytes(Uint8Array.of(prefix >> 8, prefix & 0xff)));
  }
  return bounds;
}
