import type { Clock, Timer } from '@tikv-client/runtime';
import type { RegionPeer } from '../region/region-peer.js';
import { borderOf } from '../region/split-region.js';

/** Where the keys of a region are: raw ones in one family, transactional ones in the other (and their long values in the first). */
const countedFamilies = ['default', 'write'] as const;

/** A split waits so long for each request that the one before has turned away, and no longer than TiKV takes to look at sizes, ms. */
const pausePerRefusalMs = 1;
const longestPauseMs = 10_000;

/**
 * Splits regions with too many keys in half, on the store that leads them. At once, but where a client has thousands of requests made for
 * one state of a region: each split would turn all of them away, and let only a few more through before the next.
 */
export class SizeSplits {
  readonly #maxKeys: number | undefined;
  readonly #clock: Clock;
  readonly #split: (regionId: bigint, middleOf: (peer: RegionPeer) => Uint8Array | undefined) => void;
  /** Regions that are about to split; those that pause before it, with their timers. */
  readonly #due = new Map<bigint, Timer | undefined>();
  /** Requests that each region has refused for their epoch since it last split here. */
  readonly #refusals = new Map<bigint, number>();

  /** `maxKeys` undefined: regions stay as they are. `split` may find that the region is led elsewhere by now. */
  constructor(
    maxKeys: number | undefined,
    clock: Clock,
    split: (regionId: bigint, middleOf: (peer: RegionPeer) => Uint8Array | undefined) => void,
  ) {
    this.#maxKeys = maxKeys;
    this.#clock = clock;
    this.#split = split;
  }

  /** The region has turned a request away that was made for another epoch. */
  refused({ region: { id } }: RegionPeer): void {
    if (this.#maxKeys !== undefined) this.#refusals.set(id, (this.#refusals.get(id) ?? 0) + 1);
  }

  /** To be called after a write or a split, and when a peer comes to lead. */
  check(peer: RegionPeer): void {
    const { region } = peer;
    if (this.#due.has(region.id) || !this.#isTooLarge(peer)) return;
    const split = (): void => {
      this.#refusals.delete(region.id);
      if (!this.#due.delete(region.id)) return;
      // During a pause keys may have been deleted, or somebody else has split it.
      this.#split(region.id, (now) => (this.#isTooLarge(now) ? middleOf(now) : undefined));
    };
    const pauseMs = Math.min(longestPauseMs, (this.#refusals.get(region.id) ?? 0) * pausePerRefusalMs);
    this.#due.set(region.id, pauseMs > 0 ? this.#clock.setTimer(pauseMs, split) : undefined);
    // Not from within the write that has just been applied.
    if (pauseMs === 0) this.#clock.nextTurn(split);
  }

  /** The store went down. */
  clear(): void {
    for (const timer of this.#due.values()) timer?.cancel();
    this.#due.clear();
    this.#refusals.clear();
  }

  #isTooLarge({ data }: RegionPeer): boolean {
    const maxKeys = this.#maxKeys;
    // Counting exactly is work; it waits until the region may have grown too large.
    if (maxKeys === undefined || !countedFamilies.some((family) => data.countKeysAtMost(family) > maxKeys))
      return false;
    return data.countKeys({}, largerFamily(data)) > maxKeys;
  }
}

/** A border that halves a region, by the number of its keys; undefined: there is none inside. */
export function middleOf({ data, region }: RegionPeer): Uint8Array | undefined {
  const family = largerFamily(data);
  let left = Math.floor(data.countKeys({}, family) / 2);
  let middle: Uint8Array | undefined;
  data.iterate({ family }, (key) => {
    left -= 1;
    if (left >= 0) return true;
    const border = borderOf(key);
    // The first key may have so many versions that they reach beyond the middle.
    if (Buffer.compare(border, region.startKey) <= 0) return true;
    middle = border;
    return false;
  });
  return middle;
}

function largerFamily(data: RegionPeer['data']): string {
  const [raw, txn] = countedFamilies;
  return data.countKeys({}, txn) > data.countKeys({}, raw) ? txn : raw;
}
