import type { SyncEngineSnapshot } from '@tikv-client/engine';
import { oldestOfLocks } from '@tikv-client/percolator';
import type { ClusterMembers } from './cluster-members.js';
import type { PlacementDriver } from '../pd/placement-driver-link.js';

/** How often the safe point moves, as a part of the time that versions are kept. */
const movesPerLifeTime = 4;
const logicalBits = 18n;
/** Locks looked at in one step: a large transaction may have a million, and everything else waits meanwhile. */
const stepLocks = 4096;
const start = new Uint8Array(0);

/** A move of the safe point under way. */
interface Move {
  safePoint: bigint;
  /** What regions with locks had when it began; those that have been looked at are gone. */
  readonly regions: SyncEngineSnapshot[];
  /** Encoded: locks of the last of `regions` below it have been looked at. */
  from: Uint8Array;
}

/**
 * Moves PD's safe points along, as TiDB's GC worker does for a real cluster: versions that nobody has been able to read for
 * `lifeTimeMs` go. Service safe points and GC barriers hold it back; so does the oldest lock, which TiDB would resolve instead.
 */
export class GarbageCollector {
  readonly #pd: Pick<PlacementDriver, 'timestamp' | 'collectBelow'>;
  readonly #members: Pick<ClusterMembers, 'all' | 'bestPeers' | 'get'>;
  readonly #lifeTimeMs: number;
  #movedAt: number | undefined;
  #move: Move | undefined;

  /** `lifeTimeMs`: `Infinity` keeps everything. */
  constructor(
    pd: Pick<PlacementDriver, 'timestamp' | 'collectBelow'>,
    members: Pick<ClusterMembers, 'all' | 'bestPeers' | 'get'>,
    lifeTimeMs: number,
  ) {
    this.#pd = pd;
    this.#members = members;
    this.#lifeTimeMs = lifeTimeMs;
  }

  /** Begins a move if it is time for one. Call now and then; `now` in monotonic ms. */
  begin(now: number): void {
    this.#movedAt ??= now;
    if (this.#move !== undefined || now - this.#movedAt < this.#lifeTimeMs / movesPerLifeTime) return;
    const newest = this.#pd.timestamp();
    if (newest === undefined) return;
    this.#movedAt = now;
    const move: Move = { safePoint: newest - (BigInt(this.#lifeTimeMs) << logicalBits), regions: [], from: start };
    for (const peer of this.#members.bestPeers()) {
      const memoryLocks = this.#members.get(peer.storeId).store.txn.memoryLocks.view(peer);
      const { oldest, next } = oldestOfLocks({ reader: peer.data, memoryLocks }, {}, 0);
      stayBelow(move, oldest);
      if (next !== undefined) move.regions.push(peer.data.snapshot());
    }
    this.#move = move;
  }

  /** Goes on with a move that has begun. Call at every tick. */
  step(): void {
    if (this.#move === undefined || !passLocks(this.#move)) return;
    const { safePoint } = this.#move;
    this.#move = undefined;
    if (safePoint <= 0n) return;
    this.#pd.collectBelow?.(safePoint);
    // Without this, a lifetime below the stores' polling interval would have no effect.
    for (const { store } of this.#members.all()) store.gc.pollSoon();
  }
}

/** Goes a step further through the locks, and tells whether that was the last. */
function passLocks(move: Move): boolean {
  let left = stepLocks;
  for (let reader = move.regions.at(-1); reader !== undefined; reader = move.regions.at(-1)) {
    const { oldest, locks, next } = oldestOfLocks({ reader }, { start: move.from }, left);
    stayBelow(move, oldest);
    if (next !== undefined) {
      move.from = next;
      return false;
    }
    left -= locks;
    move.from = start;
    move.regions.pop()?.close();
  }
  return true;
}

function stayBelow(move: Move, oldest: bigint | undefined): void {
  if (oldest !== undefined && oldest <= move.safePoint) move.safePoint = oldest - 1n;
}
