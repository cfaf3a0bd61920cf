import type { errorpb, metapb } from '@tikv-client/kvproto';
import { versionOf } from '../region/merge-region.js';
import type { CommandDone } from '../region/region-command.js';
import { containsKey } from '../region/region-range.js';
import type { ClusterMembers } from './cluster-members.js';
import type { RegionAttempts } from './region-attempts.js';

const operationTimeoutMs = 10_000;

/**
 * Merges adjacent regions. The source is frozen first, so that it rejects writes, and then the target absorbs it. Once
 * the merge has been proposed to the target it cannot be undone, so `operationTimeoutMs` no longer applies.
 */
export class RegionMerges {
  readonly #members: ClusterMembers;
  readonly #attempts: RegionAttempts;
  /** As in PD, a region takes part in one merge at a time. Two merges that waited for each other would deadlock. */
  readonly #inProgress = new Set<bigint>();

  constructor(members: ClusterMembers, attempts: RegionAttempts) {
    this.#members = members;
    this.#attempts = attempts;
  }

  /** Merges region `sourceId` into the adjacent region `targetId`. */
  async merge(sourceId: bigint, targetId: bigint): Promise<void> {
    const regions = [sourceId, targetId];
    const taken = regions.find((id) => this.#inProgress.has(id));
    if (taken !== undefined) throw new Error(`cannot merge: region ${taken} is part of another merge`);
    for (const id of regions) this.#inProgress.add(id);
    try {
      await this.#merge(sourceId, targetId);
    } finally {
      for (const id of regions) this.#inProgress.delete(id);
    }
  }

  async #merge(sourceId: bigint, targetId: bigint): Promise<void> {
    const { clock } = this.#attempts;
    const deadline = clock.monotonic() + operationTimeoutMs;
    if (!this.#exists(sourceId)) throw new Error(`cannot merge: there is no region ${sourceId}`);
    let problem = 'timed out waiting for a quorum';
    /** The frozen source region. Set just before the merge is proposed to the target. */
    let frozen: metapb.Region | undefined;
    const merged = await this.#attempts.repeat(
      async () => {
        if (frozen !== undefined && this.#hasSuccessor(frozen)) return true;
        const source = this.#members.leaderOf(sourceId);
        const target = this.#members.leaderOf(targetId);
        if (target === undefined && !this.#exists(targetId))
          await this.#abort(sourceId, 'the adjacent region no longer exists');
        if (source === undefined || target === undefined) return undefined;
        const regionError = await this.#run((done) => source.freeze(done));
        if (regionError !== undefined) problem = regionError.message;
        else if (source.isFrozen) {
          // Read the region only after the freeze, because it may have split before that.
          frozen = source.region;
          const failed = await this.#run((done) => target.merge(source, done));
          if (failed !== undefined && isPermanent(failed)) await this.#abort(sourceId, failed.message);
        }
        return undefined;
      },
      () => frozen === undefined && clock.monotonic() >= deadline,
    );
    if (merged === true) {
      for (const { store } of this.#members.all()) store.retire(sourceId);
      return;
    }
    await this.#abort(sourceId, this.#attempts.isClosed ? 'the cluster is closed' : problem);
  }

  #exists(id: bigint): boolean {
    return this.#members.regions().some((region) => region.id === id);
  }

  /** Whether another region now holds the source's first key: the target, or a region split from it since. */
  #hasSuccessor(frozen: metapb.Region): boolean {
    return this.#members
      .bestPeers()
      .some(
        ({ region }) =>
          region.id !== frozen.id && versionOf(region) > versionOf(frozen) && containsKey(region, frozen.startKey),
      );
  }

  /** Unfreezes the source region and throws. */
  async #abort(sourceId: bigint, problem: string): Promise<never> {
    await this.#attempts.repeat(async () => {
      const peer = this.#members.leaderOf(sourceId);
      if (peer?.isFrozen === false || !this.#exists(sourceId)) return true;
      if (peer !== undefined) await this.#run((done) => peer.thaw(done));
      return undefined;
    });
    throw new Error(`cannot merge: ${problem}`);
  }

  #run(start: (done: CommandDone) => void): Promise<errorpb.Error | undefined> {
    return this.#attempts.run(start, 10 * this.#attempts.retryMs);
  }
}

/** Whether retrying cannot help, because the error concerns the regions and not their leaders. */
function isPermanent({ message }: errorpb.Error): boolean {
  return message === 'the regions are not adjacent';
}
