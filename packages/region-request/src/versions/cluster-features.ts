import { ClosedError, InvalidArgumentError } from '@tikv-client/errors';
import type { CallLimits, Clock, Logger } from '@tikv-client/runtime';
import type { Feature } from './feature-table.js';
import { featureTable, releasesOf, supportOf } from './feature-table.js';
import { needOf } from './request-needs.js';
import { releaseOf } from './server-version.js';
import type { FeatureName, StoreFeatures } from './store-features.js';
import type { Listing, VersionSource } from './store-versions.js';
import { StoreVersions } from './store-versions.js';

/** Dependencies of `ClusterFeatures`. */
export interface ClusterFeaturesDeps {
  readonly stores: VersionSource;
  /** Whether the store that responds is a build of 9.0.0-beta.2 that has every feature in `featureTable`. */
  readonly isRecentBuild: (limits: CallLimits) => Promise<boolean>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const betasWith = {
  probed: '; a 9.0 beta must be one build from April 2026 or later',
  assumed: '; a 9.0 beta must be beta 2 or later',
} as const;

/** Decides from the stores' versions which features a cluster has, and holds back requests that need a missing one. */
export class ClusterFeatures implements StoreFeatures {
  readonly #deps: ClusterFeaturesDeps;
  readonly #versions: StoreVersions;
  /** The listing with which each feature was last shown to be on every store. */
  readonly #provedBy = new Map<FeatureName, Listing>();
  /** The git hash of the build of 9.0.0-beta.2 that the probe found to be recent. */
  #recentBuild: string | undefined;
  readonly #warnings = new Set<string>();

  constructor(deps: ClusterFeaturesDeps) {
    this.#deps = deps;
    this.#versions = new StoreVersions(deps.stores, deps.clock);
  }

  /** Decides whether an attempt may be sent, as a `RequestGate` does. */
  gate({ name }: { readonly name: string }, request: object, limits: CallLimits): Promise<void> | undefined {
    const need = needOf(name, request);
    if (need === undefined) return undefined;
    const field = `${name} request`;
    if (need !== 'impossible') return this.#isProved(need) ? undefined : this.assertSupported(need, field, limits);
    return Promise.reject(new InvalidArgumentError(field, 'one that TiKV can serve', 'one that would crash the store'));
  }

  async has(name: FeatureName, { deadline, signal }: CallLimits): Promise<boolean> {
    if (this.#isProved(name)) return true;
    // A slow PD must leave the caller time for its fallback.
    const limits = { deadline: (this.#deps.clock.monotonic() + deadline) / 2, signal };
    try {
      const stores = this.#versions.current ?? (await this.#versions.read(limits));
      return (await this.#obstacle(name, stores, limits)) === undefined;
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof ClosedError) throw error;
      this.#warnOnce("cannot read the stores' versions: features of newer releases are off until that succeeds", {
        error,
      });
      return false;
    }
  }

  async assertSupported(name: FeatureName, field: string, limits: CallLimits): Promise<void> {
    if (this.#isProved(name)) return;
    const { current } = this.#versions;
    if (current !== undefined && (await this.#obstacle(name, current, limits)) === undefined) return;
    // A rejection never rests on an old listing, so that the first call after a rolling upgrade succeeds.
    const obstacle = await this.#obstacle(name, await this.#versions.read(limits), limits);
    if (obstacle === undefined) return;
    const feature: Feature = featureTable[name];
    const builds = feature.onBeta2 === undefined ? '' : betasWith[feature.onBeta2];
    const limit = `used only where all stores support ${feature.title.toLowerCase()} (TiKV ${releasesOf(feature)}${builds})`;
    throw new InvalidArgumentError(field, limit, obstacle);
  }

  #isProved(name: FeatureName): boolean {
    const listing = this.#versions.current;
    return listing !== undefined && this.#provedBy.get(name) === listing;
  }

  /** Describes why the feature cannot be shown to be on every store. Resolves to `undefined` if it is. */
  async #obstacle(name: FeatureName, stores: Listing, limits: CallLimits): Promise<string | undefined> {
    if (stores.length === 0) return 'a cluster in which PD lists no store';
    this.#warnOfUnsupported(stores);
    const older = stores.find(({ version }) => supportOf(name, version) === 'no');
    if (older !== undefined) return describe(older);
    const unclear = stores.find(({ version }) => supportOf(name, version) === 'dependsOnBuild');
    if (unclear !== undefined) {
      // One store's response applies to the others only if they run the same build.
      if (stores.some(({ gitHash }) => gitHash !== unclear.gitHash)) return describe(unclear);
      if (this.#recentBuild !== unclear.gitHash && !(await this.#deps.isRecentBuild(limits))) return describe(unclear);
      this.#recentBuild = unclear.gitHash;
    }
    this.#provedBy.set(name, stores);
    return undefined;
  }

  #warnOfUnsupported(stores: Listing): void {
    for (const { id: storeId, version } of stores) {
      if (releaseOf(version) === undefined) {
        this.#warnOnce('a store reports no version number: features of newer releases are off', { storeId, version });
      } else if (supportOf('primaryCheck', version) === 'no') {
        const message = 'TiKV before 6.5.3, 6.6 and 7.0 are not supported: pessimistic transactions can lose atomicity';
        this.#warnOnce(message, { storeId, version });
      }
    }
  }

  #warnOnce(message: string, fields: Readonly<Record<string, unknown>>): void {
    if (this.#warnings.has(message)) return;
    this.#warnings.add(message);
    this.#deps.logger.warn(message, fields);
  }
}

function describe({ id, version }: Listing[number]): string {
  return `store ${id} of version ${version || 'unknown'}`;
}
