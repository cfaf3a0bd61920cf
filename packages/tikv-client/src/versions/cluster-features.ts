import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import type { metapb } from '@tikv-client/kvproto';
import type { CallLimits, Clock, Logger } from '@tikv-client/runtime';
import { waitWithin } from '@tikv-client/runtime';
import type { FeatureName } from './feature-table.js';
import { featureTable, supportOf } from './feature-table.js';

type Store = Pick<metapb.Store, 'id' | 'version' | 'gitHash'>;

/** Dependencies of `ClusterFeatures`. */
export interface ClusterFeaturesDeps {
  /** All TiKV stores, including those that are down. */
  readonly stores: (limits: CallLimits) => Promise<readonly Store[]>;
  /** Whether the store that responds is a build of 9.0.0-beta.2 that has every feature in `featureTable`. */
  readonly isRecentBuild: (limits: CallLimits) => Promise<boolean>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * How long `has` reuses the stores' versions, and so keeps reporting a feature as missing, before it reads them again.
 */
const rereadMs = 60_000;
/** Timeout of one read of the versions, which concurrent calls share. */
const readMs = 30_000;

/**
 * Detects the features that all stores of a cluster support. PD admits no store below the cluster's version, so a
 * supported feature is never checked again. A missing feature is checked again, so that a client picks it up after a
 * rolling upgrade.
 */
export class ClusterFeatures {
  readonly #deps: ClusterFeaturesDeps;
  readonly #supported = new Set<FeatureName>();
  #reading: { readonly stores: Promise<readonly Store[]>; readonly startedAt: number } | undefined;
  #hasWarned = false;

  constructor(deps: ClusterFeaturesDeps) {
    this.#deps = deps;
  }

  /** Whether every store has the feature, for callers with a fallback. A negative result can be a minute old. */
  async has(name: FeatureName, limits: CallLimits): Promise<boolean> {
    if (this.#supported.has(name)) return true;
    const late = (): Error => new DeadlineExceededError({ what: "reading the stores' versions" });
    const stores = await waitWithin(this.#recentStores(), this.#deps.clock, limits, late);
    return (await this.#lacking(name, stores, limits)) === undefined;
  }

  /** Throws `InvalidArgumentError` for `field`, naming a store, unless every store has the feature at this moment. */
  async assertSupported(name: FeatureName, field: string, limits: CallLimits): Promise<void> {
    if (this.#supported.has(name)) return;
    const store = await this.#lacking(name, await this.#deps.stores(limits), limits);
    if (store === undefined) return;
    const { title, since } = featureTable[name];
    const builds =
      supportOf(name, store.version) === 'dependsOnBuild'
        ? ', or one build of 9.0.0-beta.2 from April 2026 or later'
        : '';
    const limit = `used only where all stores support ${title.toLowerCase()} (TiKV ${since.join('.')} or later${builds})`;
    throw new InvalidArgumentError(field, limit, `store ${store.id} of version ${store.version}`);
  }

  #recentStores(): Promise<readonly Store[]> {
    const now = this.#deps.clock.monotonic();
    if (this.#reading !== undefined && now - this.#reading.startedAt < rereadMs) return this.#reading.stores;
    const stores = this.#deps.stores({ deadline: now + readMs, signal: undefined });
    this.#reading = { stores, startedAt: now };
    // The waiting calls get the error, and the next call reads again.
    stores.catch(() => (this.#reading = undefined));
    return stores;
  }

  /** A store that lacks the feature, or cannot be shown to have it. */
  async #lacking(name: FeatureName, stores: readonly Store[], limits: CallLimits): Promise<Store | undefined> {
    this.#warnOfUnsupported(stores);
    const older = stores.find(({ version }) => supportOf(name, version) === 'no');
    if (older !== undefined) return older;
    const unclear = stores.find(({ version }) => supportOf(name, version) === 'dependsOnBuild');
    if (unclear !== undefined) {
      // One store's response applies to the others only if they run the same build.
      const isOneBuild = stores.every(({ gitHash }) => gitHash === unclear.gitHash);
      if (!isOneBuild || !(await this.#deps.isRecentBuild(limits))) return unclear;
    }
    if (stores.length > 0) this.#supported.add(name);
    return undefined;
  }

  #warnOfUnsupported(stores: readonly Store[]): void {
    const store = stores.find(({ version }) => supportOf('primaryCheck', version) === 'no');
    if (store === undefined || this.#hasWarned) return;
    this.#hasWarned = true;
    const oldest = featureTable.primaryCheck.since.join('.');
    this.#deps.logger.warn(`TiKV before ${oldest} is not supported: pessimistic transactions can lose atomicity`, {
      storeId: store.id,
      version: store.version,
    });
  }
}
