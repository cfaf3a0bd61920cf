import type { Clock, Timer } from '@tikv-client/runtime';
import type { RegionPeer } from '../region/region-peer.js';
import { boundaryOf } from '../region/split-region.js';

/**
 * The column families that are counted. Raw keys are in `default`. Transactional keys are in `write`, with only their
 * long values in `default`.
 */
const countedFamilies = ['default', 'write'] as const;

/**
 * A split is delayed by this many ms for each request rejected for a stale epoch since the region's last split, up to
 * `maxPauseMs` (TiKV's split check interval).
 */
const pausePerRejectionMs = 1;
const maxPauseMs = 10_000;

/**
 * Splits a region in half when it has too many keys, on the store that leads it. The split is immediate unless requests
 * have been rejected for a stale epoch. A client may have thousands of requests in flight for one epoch. Without a
 * delay, each split would reject all of those requests, and only a few retries would succeed before the next split.
 */
export class SizeSplits {
  readonly #maxKeys: number | undefined;
  readonly #clock: Clock;
  readonly #split: (regionId: bigint, middleOf: (peer: RegionPeer) => Uint8Array | undefined) => void;
  /** Regions that are about to split, with the timer of each delayed split. */
  readonly #due = new Map<bigint, Timer | undefined>();
  /** The number of requests that each region has rejected for a stale epoch since it last split here. */
  readonly #rejections = new Map<bigint, number>();

  /** An undefined `maxKeys` disables splitting. `split` must check that this store still leads the region. */
  constructor(
    maxKeys: number | undefined,
    clock: Clock,
    split: (regionId: bigint, middleOf: (peer: RegionPeer) => Uint8Array | undefined) => void,
  ) {
    this.#maxKeys = maxKeys;
    this.#clock = clock;
    this.#split = split;
  }

  /** Counts a request that the region rejected for a stale epoch. */
  refused({ region: { id } }: RegionPeer): void {
    if (this.#maxKeys !== undefined) this.#rejections.set(id, (this.#rejections.get(id) ?? 0) + 1);
  }

  /** Call after a write or a split, and when a peer becomes the leader. */
  check(peer: RegionPeer): void {
    const { region } = peer;
    if (this.#due.has(region.id) || !this.#isTooLarge(peer)) return;
    const split = (): void => {
      this.#rejections.delete(region.id);
      if (!this.#due.delete(region.id)) return;
      // During the delay, keys may have been deleted or the region may have been split.
      this.#split(region.id, (now) => (this.#isTooLarge(now) ? middleOf(now) : undefined));
    };
    const pauseMs = Math.min(maxPauseMs, (this.#rejections.get(region.id) ?? 0) * pausePerRejectionMs);
    this.#due.set(region.id, pauseMs > 0 ? this.#clock.setTimer(pauseMs, split) : undefined);
    // Do not split from within the apply of the current write.
    if (pauseMs === 0) this.#clock.nextTurn(split);
  }

  /** Cancels all pending splits, because the store has stopped. */
  clear(): void {
    for (const timer of this.#due.values()) timer?.cancel();
    this.#due.clear();
    this.#rejections.clear();
  }

  #isTooLarge({ data }: RegionPeer): boolean {
    const maxKeys = this.#maxKeys;
    // An exact count is expensive, so check a cheap upper bound first.
    if (maxKeys === undefined || !countedFamilies.some((family) => data.countKeysAtMost(family) > maxKeys))
      return false;
    return data.countKeys({}, largerFamily(data)) > maxKeys;
  }
}

/** The split key that halves a region by key count, or undefined if there is none inside the region. */
export function middleOf({ data, region }: RegionPeer): Uint8Array | undefined {
  const family = largerFamily(data);
  let left = Math.floor(data.countKeys({}, family) / 2);
  let middle: Uint8Array | undefined;
  data.iterate({ family }, (key) => {
    left -= 1;
    if (left >= 0) return true;
    const boundary = boundaryOf(key);
    // The first key may have so many versions that they reach beyond the middle.
    if (Buffer.compare(boundary, region.startKey) <= 0) return true;
    middle = boundary;
    return false;
  });
  return middle;
}

function largerFamily(data: RegionPeer['data']): string {
  const [raw, txn] = countedFamilies;
  return data.countKeys({}, txn) > data.countKeys({}, raw) ? txn : raw;
}
