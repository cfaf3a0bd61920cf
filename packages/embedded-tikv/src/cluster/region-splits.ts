import { types } from 'node:util';
import { ClosedError } from '@tikv-client/errors';
import type { ClusterMembers } from './cluster-members.js';
import type { RegionAttempts } from './region-attempts.js';

const operationTimeoutMs = 10_000;

/** Splits on behalf of tests and of PD. */
export class RegionSplits {
  readonly #members: ClusterMembers;
  readonly #attempts: RegionAttempts;

  constructor(members: ClusterMembers, attempts: RegionAttempts) {
    this.#members = members;
    this.#attempts = attempts;
  }

  /**
   * Splits the region that contains a key at that key, unless the key is already a boundary, or splits a given region
   * at several keys. The keys become region boundaries as given, so encode transactional keys with `encodeBytes` of
   * `codec` first. (A client's `admin.splitRegions` encodes them for you.) Resolves to the ids of the new regions, in
   * key order.
   */
  async splitRegion(
    at: Uint8Array | string | { readonly regionId: bigint; readonly keys: readonly Uint8Array[] },
  ): Promise<bigint[]> {
    const deadline = this.#attempts.clock.monotonic() + operationTimeoutMs;
    if (typeof at === 'string' || types.isUint8Array(at)) {
      const key = Buffer.from(at);
      const region = this.#members.regionOf(key);
      if (region !== undefined && Buffer.compare(region.startKey, key) === 0) return [];
      return this.#split(() => this.#members.regionOf(key)?.id ?? region?.id, [key], deadline);
    }
    return this.#split(
      () => at.regionId,
      at.keys.map((key) => Buffer.from(key)),
      deadline,
    );
  }

  /**
   * Splits like PD's SplitRegions, and returns the regions that now start at the keys. A key that was already a
   * boundary counts as unfinished.
   */
  async splitRegions(
    keys: readonly Uint8Array[],
    options: { readonly deadline: number },
  ): Promise<{ regionIds: bigint[]; finishedPercentage: number }> {
    const beginningAt = (key: Uint8Array): bigint | undefined => {
      const region = this.#members.regionOf(key);
      return region !== undefined && Buffer.compare(region.startKey, key) === 0 ? region.id : undefined;
    };
    const wanted = keys.filter((key) => beginningAt(key) === undefined);
    for (const key of wanted) {
      if (beginningAt(key) !== undefined) continue;
      // Like PD, report a failure only through `finishedPercentage`.
      await this.#split(() => this.#members.regionOf(key)?.id, [key], options.deadline).catch(() => undefined);
    }
    const made = wanted.flatMap((key) => beginningAt(key) ?? []);
    const missing = keys.length - made.length;
    const finishedPercentage = keys.length === 0 ? 0 : 100 - Math.floor((100 * missing) / keys.length);
    return { regionIds: [...new Set(made)], finishedPercentage };
  }

  async #split(regionId: () => bigint | undefined, keys: readonly Uint8Array[], deadline: number): Promise<bigint[]> {
    const { clock } = this.#attempts;
    let problem = 'the region does not exist';
    const created = await this.#attempts.repeat(
      async () => {
        const id = regionId();
        const leader = id === undefined ? undefined : this.#members.leaderOf(id);
        if (leader === undefined) {
          problem = 'the region has no leader';
          return undefined;
        }
        const { startKey } = leader.region;
        const { store } = this.#members.get(leader.storeId);
        const regionError = await this.#attempts.run(
          (done) => store.split(leader, keys, done),
          deadline - clock.monotonic(),
        );
        if (regionError === undefined) return this.#between(startKey, leader.region.startKey);
        problem = regionError.message;
        const { notLeader, staleCommand, diskFull } = regionError;
        if (notLeader === undefined && staleCommand === undefined && diskFull === undefined) throw cannotSplit(problem);
        return undefined;
      },
      () => clock.monotonic() >= deadline,
    );
    if (created === undefined)
      throw this.#attempts.isClosed ? new ClosedError('embedded cluster') : cannotSplit(problem);
    return created;
  }

  /** Ids of the regions whose start key is in `[from, to)`. */
  #between(from: Uint8Array, to: Uint8Array): bigint[] {
    return this.#members
      .regions()
      .filter(({ startKey }) => Buffer.compare(startKey, from) >= 0 && Buffer.compare(startKey, to) < 0)
      .map(({ id }) => id);
  }
}

function cannotSplit(problem: string): Error {
  return new Error(`cannot split: ${problem}`);
}
