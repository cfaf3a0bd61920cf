import { DeadlineExceededError } from '@tikv-client/errors';
import type { metapb } from '@tikv-client/kvproto';
import type { StoreCache } from '@tikv-client/region-cache';
import { storeEngine } from '@tikv-client/region-cache';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { waitWithin } from '@tikv-client/runtime';

/** The TiKV stores as PD listed them at one time, including those that are down. */
export type Listing = readonly metapb.Store[];

/** The part of a `StoreCache` from which versions are read. */
export type VersionSource = Pick<StoreCache, 'list' | 'onLookup'>;

/** How long a listing is used, from the time that it was requested. */
const listingTtlMs = 60_000;
/** A listing that is used this close to its expiry is renewed in the background, so that busy callers never wait for PD. */
const renewAheadMs = 30_000;
/** Timeout of one read of the versions, which concurrent calls share. */
const readMs = 30_000;

/**
 * Keeps a recent listing of the stores' versions. PD admits a store of an older patch release, so a listing expires
 * after a minute, and as soon as the region cache looks up a store that it lacks or that has another version.
 */
export class StoreVersions {
  readonly #source: VersionSource;
  readonly #clock: Clock;
  #listing: Listing | undefined;
  #expiresAt = 0;
  /** The listing whose background renewal was started last. */
  #renewed: Listing | undefined;
  #reading: Promise<Listing> | undefined;
  /** The stores that were looked up while PD was being read, and which its response may predate. */
  readonly #lookedUp = new Map<bigint, metapb.Store>();
  #isListening = false;

  constructor(source: VersionSource, clock: Clock) {
    this.#source = source;
    this.#clock = clock;
  }

  /** The last listing, unless it has expired. */
  get current(): Listing | undefined {
    const leftMs = this.#expiresAt - this.#clock.monotonic();
    if (leftMs <= 0 || this.#listing === undefined) return undefined;
    if (leftMs < renewAheadMs && this.#renewed !== this.#listing) {
      this.#renewed = this.#listing;
      // After a failure the listing expires, and the next caller reads again.
      this.#share().catch(() => undefined);
    }
    return this.#listing;
  }

  /** Reads a new listing from PD, or joins a read in progress. */
  read(limits: CallLimits): Promise<Listing> {
    if (!this.#isListening) this.#source.onLookup((store) => this.#onLookup(store));
    this.#isListening = true;
    const late = (): Error => new DeadlineExceededError({ what: "reading the stores' versions" });
    return waitWithin(this.#share(), this.#clock, limits, late);
  }

  #share(): Promise<Listing> {
    return (this.#reading ??= this.#read().finally(() => (this.#reading = undefined)));
  }

  async #read(): Promise<Listing> {
    const startedAt = this.#clock.monotonic();
    this.#lookedUp.clear();
    const listed = await this.#source.list({ deadline: startedAt + readMs });
    const stores = listed.filter((store) => storeEngine(store) === 'tikv');
    // Where a lookup and the listing disagree, either can be the newer one, so both count.
    this.#listing = [...stores, ...[...this.#lookedUp.values()].filter((store) => !isListed(store, stores))];
    this.#expiresAt = startedAt + listingTtlMs;
    return this.#listing;
  }

  #onLookup(store: metapb.Store): void {
    if (storeEngine(store) !== 'tikv') return;
    this.#lookedUp.set(store.id, store);
    if (this.#listing !== undefined && !isListed(store, this.#listing)) this.#listing = undefined;
  }
}

function isListed({ id, version, gitHash }: metapb.Store, listing: Listing): boolean {
  return listing.some((store) => store.id === id && store.version === version && store.gitHash === gitHash);
}
