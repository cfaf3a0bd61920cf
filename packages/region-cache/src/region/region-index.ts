import type { Random } from '@tikv-client/runtime';
import sortedBtree from 'sorted-btree';
import type { InvalidReason } from './invalid-reason.js';
import type { Region } from './region.js';
import { isEpochStale } from './region.js';

// sorted-btree is CommonJS. Imported from an ES module, its default export is the whole module object. In a CommonJS
// bundle, it is the class.
type BTreeClass = typeof sortedBtree;
const BTree: BTreeClass = (sortedBtree as unknown as { readonly default?: BTreeClass }).default ?? sortedBtree;

/** Options of a `RegionIndex`. */
export interface RegionIndexOptions {
  /** TTL of an entry that is not accessed. */
  readonly ttlMs: number;
  /** Added to each expiry, uniform in [0, ttlJitterMs). */
  readonly ttlJitterMs: number;
  /**
   * The maximum number of entries. Beyond it, eviction starts at the key where the next `collect` round would start.
   */
  readonly maxRegions: number;
}

/** Result of inserting a region into the index. */
export type InsertResult =
  | { readonly inserted: true; readonly displaced: readonly Region[] }
  | { readonly inserted: false; readonly refused: 'olderVersion' | 'overlapsNewer'; readonly by: Region };

/**
 * Indexes regions by key and by id. It is pure: callers pass the monotonic time as `now`, and randomness as `Random`.
 *
 * An invalid entry stays until a newer one replaces it or an eviction round drops it. Its boundaries show which keys
 * one reload will cover. If it was invalidated for having no leader, its replacement starts with the next replica as
 * the presumed leader.
 */
export class RegionIndex {
  readonly #options: RegionIndexOptions;
  readonly #random: Random;
  readonly #byStart = new BTree<string, Region>(undefined, compareStrings);
  readonly #byId = new Map<bigint, Region>();
  readonly #found: [string, Region] | [] = [];
  #last: Region | undefined = undefined;
  #cursor = '';

  constructor(options: RegionIndexOptions, random: Random) {
    this.#options = options;
    this.#random = random;
  }

  get size(): number {
    return this.#byStart.size;
  }

  /** The usable region that holds `key` (latin1). A hit extends the entry's TTL. */
  locate(key: string, now: number): Region | undefined {
    const last = this.#last;
    const region = last !== undefined && last.contains(key) ? last : this.peek(key);
    if (region === undefined || !this.#usable(region, now)) return undefined;
    this.#last = region;
    return region;
  }

  /** The usable region that holds the key just before `key` (empty: the end of the key space). */
  locateByEnd(key: string, now: number): Region | undefined {
    const region = this.peekByEnd(key);
    return region !== undefined && this.#usable(region, now) ? region : undefined;
  }

  /** The entry that covers `key`, usable or not. */
  peek(key: string): Region | undefined {
    const region = this.#floor(key);
    return region?.contains(key) ? region : undefined;
  }

  peekByEnd(key: string): Region | undefined {
    const pair = key === '' ? this.#maxPair() : this.#byStart.nextLowerPair(key);
    const region = pair?.[1];
    return region?.containsByEnd(key) ? region : undefined;
  }

  byId(id: bigint, now: number): Region | undefined {
    const region = this.#byId.get(id);
    return region !== undefined && this.#usable(region, now) ? region : undefined;
  }

  /**
   * The range around `key` that has no usable entry: the range of the invalid entry that covers it, or the gap
   * between its neighbours. Concurrent misses in that range share one lookup.
   */
  unknownRange(key: string): { readonly start: string; readonly end: string } {
    const below = this.#floor(key);
    if (below?.contains(key)) return { start: below.start, end: below.end };
    const above = this.#byStart.nextHigherPair(key)?.[1];
    return { start: below === undefined ? '' : below.end, end: above === undefined ? '' : above.start };
  }

  /**
   * Inserts a region and removes older overlapping entries. It is rejected if the same region is cached with a newer
   * version or configuration, or if it overlaps a region with a newer version.
   */
  insert(region: Region, now: number): InsertResult {
    const known = this.#byId.get(region.id);
    if (known !== undefined && (known.version > region.version || known.confVer > region.confVer)) {
      return { inserted: false, refused: 'olderVersion', by: known };
    }
    const overlapping = this.overlapping(region.start, region.end);
    const newer = overlapping.find((other) => other.version > region.version);
    if (newer !== undefined) return { inserted: false, refused: 'overlapsNewer', by: newer };
    for (const other of overlapping) this.remove(other);
    if (known !== undefined) this.remove(known);
    region.expiresAt = this.#expiry(now);
    this.#byStart.set(region.start, region);
    this.#byId.set(region.id, region);
    if (this.#byStart.size > this.#options.maxRegions) this.#evict(region);
    return { inserted: true, displaced: known === undefined ? overlapping : [...new Set([known, ...overlapping])] };
  }

  /** The entries that overlap [start, end), in ascending order, whether or not they are usable. */
  overlapping(start: string, end: string, limit = Infinity): Region[] {
    const found: Region[] = [];
    const below = this.#floor(start);
    if (below?.overlaps(start, end)) found.push(below);
    let pair = this.#byStart.nextHigherPair(start);
    while (pair !== undefined && found.length < limit && (end === '' || pair[0] < end)) {
      found.push(pair[1]);
      pair = this.#byStart.nextHigherPair(pair[0]);
    }
    return found;
  }

  remove(region: Region): void {
    if (this.#byStart.get(region.start) === region) this.#byStart.delete(region.start);
    if (this.#byId.get(region.id) === region) this.#byId.delete(region.id);
    if (this.#last === region) this.#last = undefined;
  }

  /** Marks the region as unusable. The first reason is kept. */
  invalidate(region: Region, reason: InvalidReason): void {
    if (region.invalidReason === 'ok') region.invalidReason = reason;
    if (this.#last === region) this.#last = undefined;
  }

  /**
   * Runs one eviction round over at most `limit` entries in key order. It drops expired and invalid entries, stops
   * extending the TTL of entries with a failed store, and turns the flag `delayedReload` into `reloadReady`. Returns
   * the number of entries dropped.
   */
  collect(now: number, limit: number): number {
    let dropped = 0;
    let pair = this.#byStart.getPairOrNextHigher(this.#cursor);
    for (let i = 0; i < limit && pair !== undefined; i += 1) {
      const [start, region] = pair;
      if (!region.valid || region.expiresAt <= now) {
        this.remove(region);
        dropped += 1;
      } else {
        if (region.replicas.some((replica) => isEpochStale(replica) || replica.store.liveness !== 'reachable')) {
          region.flags.expireAfterTtl = true;
        }
        if (region.flags.delayedReload) {
          region.flags.delayedReload = false;
          region.flags.reloadReady = true;
        }
      }
      pair = this.#byStart.nextHigherPair(start);
    }
    this.#cursor = pair?.[0] ?? '';
    return dropped;
  }

  #usable(region: Region, now: number): boolean {
    if (region.invalidReason !== 'ok') return false;
    const { flags } = region;
    if (flags.reloadOnAccess || flags.reloadReady || region.expiresAt <= now) return false;
    if (!flags.expireAfterTtl && region.expiresAt <= now + this.#options.ttlMs) region.expiresAt = this.#expiry(now);
    return true;
  }

  #expiry(now: number): number {
    return now + this.#options.ttlMs + this.#random.next() * this.#options.ttlJitterMs;
  }

  #floor(key: string): Region | undefined {
    // Reuse the pair array, because every request takes this path.
    const pair = this.#byStart.getPairOrNextLower(key, this.#found as [string, Region]);
    return pair?.[1];
  }

  #maxPair(): [string, Region] | undefined {
    const max = this.#byStart.maxKey();
    const region = max === undefined ? undefined : this.#byStart.get(max);
    return max === undefined || region === undefined ? undefined : [max, region];
  }

  #evict(keep: Region): void {
    const pair = this.#byStart.getPairOrNextHigher(this.#cursor) ?? this.#byStart.getPairOrNextHigher('');
    const victim = pair?.[1] === keep ? this.#byStart.nextHigherPair(keep.start)?.[1] : pair?.[1];
    if (victim !== undefined) this.remove(victim);
  }
}

function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
