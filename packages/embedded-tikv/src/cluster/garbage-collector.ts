import type { SyncEngineSnapshot } from '@tikv-client/engine';
import { oldestOfLocks } from '@tikv-client/percolator';
import type { ClusterMembers } from './cluster-members.js';
import type { PlacementDriver } from '../pd/placement-driver-link.js';

/** How many times the safe point advances per GC lifetime (`lifeTimeMs`). */
const movesPerLifeTime = 4;
const logicalBits = 18n;
/** Locks examined per step. A large transaction may have a million, and a step blocks the event loop. */
const stepLocks = 4096;
const start = new Uint8Array(0);

/** A safe point advance in progress. */
interface Move {
  safePoint: bigint;
  /** Snapshots, taken at the start, of the regions that have locks. Each is removed once it has been examined. */
  readonly regions: SyncEngineSnapshot[];
  /** The encoded key at which the lock scan of the last snapshot in `regions` resumes. */
  from: Uint8Array;
}

/**
 * Advances PD's safe points, as TiDB's GC worker does in a real cluster, so that versions superseded more than
 * `lifeTimeMs` ago are removed. Service safe points and GC barriers hold the safe point back. So does the oldest lock,
 * which TiDB would resolve instead.
 */
export class GarbageCollector {
  readonly #pd: Pick<PlacementDriver, 'timestamp' | 'collectBelow'>;
  readonly #members: Pick<ClusterMembers, 'all' | 'bestPeers' | 'get'>;
  readonly #lifeTimeMs: number;
  #movedAt: number | undefined;
  #move: Move | undefined;

  /** With a `lifeTimeMs` of `Infinity`, no version is removed. */
  constructor(
    pd: Pick<PlacementDriver, 'timestamp' | 'collectBelow'>,
    members: Pick<ClusterMembers, 'all' | 'bestPeers' | 'get'>,
    lifeTimeMs: number,
  ) {
    this.#pd = pd;
    this.#members = members;
    this.#lifeTimeMs = lifeTimeMs;
  }

  /** Starts an advance if one is due. Call it periodically, with `now` in monotonic ms. */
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

  /** Continues the advance in progress, if any. Call it on every tick. */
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

/** Examines the next chunk of locks. Returns whether all have been examined. */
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
