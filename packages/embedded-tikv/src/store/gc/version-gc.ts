import type { EngineRange } from '@tikv-client/engine';
import { gc } from '@tikv-client/percolator';
import type { Clock } from '@tikv-client/runtime';
import type { RegionPeer } from '../../region/region-peer.js';
import { collectTombstones } from './collect-tombstones.js';

/** How often TiKV polls PD for the safe point. */
const pollIntervalMs = 10_000;
/** Records examined in one step. */
const stepRecords = 512;
/**
 * The maximum number of steps in one tick. A tick continues only while its steps find nothing to drop. Each region
 * takes at least two steps: one for versions and one for tombstones.
 */
const maxIdleSteps = 512;

export interface VersionGcDeps {
  readonly clock: Clock;
  readonly peers: () => Iterable<RegionPeer>;
  /** The cluster's GC safe point, or `undefined` while PD is unreachable. */
  readonly fetchSafePoint: () => bigint | undefined;
}

/**
 * Drops one store's versions that the GC safe point has made obsolete, a step at a time. It bypasses the Raft log, as
 * TiKV's compactions do. That is safe because no read at or above the safe point sees those versions. Like TiKV it
 * polls for the safe point, so it can be 10 s behind PD.
 */
export class VersionGc {
  readonly #deps: VersionGcDeps;
  #safePoint = 0n;
  #pollAt = -Infinity;
  /** The safe point of the latest round. A round is one sweep over all regions of the store. */
  #sweptBelow = 0n;
  #round: Iterator<boolean> | undefined;

  constructor(deps: VersionGcDeps) {
    this.#deps = deps;
  }

  /** The safe point as of the last poll, or 0. */
  get safePoint(): bigint {
    return this.#safePoint;
  }

  /** Makes the next tick poll. */
  pollSoon(): void {
    this.#pollAt = -Infinity;
  }

  poll(): void {
    this.#pollAt = this.#deps.clock.monotonic() + pollIntervalMs;
    this.#safePoint = this.#deps.fetchSafePoint() ?? this.#safePoint;
  }

  tick(): void {
    if (this.#deps.clock.monotonic() >= this.#pollAt) this.poll();
    // Finish the current round before starting another. Restarting at each new safe point could starve the last
    // regions.
    if (this.#round === undefined && this.#safePoint !== this.#sweptBelow) {
      this.#sweptBelow = this.#safePoint;
      this.#round = this.#sweep({});
    }
    for (let steps = 0; steps < maxIdleSteps && this.#step(); steps += 1);
  }

  /** Drops all that can be dropped in a range of encoded keys, yielding to the event loop between steps. */
  async compact(range: EngineRange): Promise<void> {
    for (const wasIdle of this.#sweep(range)) {
      if (!wasIdle) await new Promise<void>((resolve) => this.#deps.clock.nextTurn(resolve));
    }
  }

  /**
   * Yields after each step. The value is true if the step was idle: it reached the end of a region and dropped nothing.
   */
  *#sweep(range: EngineRange): Generator<boolean, void> {
    const safePoint = this.#safePoint;
    if (safePoint === 0n) return;
    for (const peer of Array.from(this.#deps.peers())) {
      for (const collect of [gc, collectTombstones])
        for (let { start } = range, isDone = false; !isDone;) {
          const { batch, next } = collect({ reader: peer.data }, { ...range, start }, safePoint, stepRecords);
          if (!batch.isEmpty) peer.data.write(batch);
          start = next;
          isDone = next === undefined;
          yield isDone && batch.isEmpty;
        }
    }
  }

  /** Runs one step of the round. Returns true if the step was idle (see `#sweep`), so that the tick may run another. */
  #step(): boolean {
    const step = this.#round?.next();
    if (step?.done === true) this.#round = undefined;
    return step?.done === false && step.value;
  }
}
