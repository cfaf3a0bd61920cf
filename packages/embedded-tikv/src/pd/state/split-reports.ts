import type { metapb } from '@tikv-client/kvproto';
import type { RegionReport } from '../placement-driver-link.js';
import type { RegionTree } from './region-tree.js';

interface Pending {
  /** Monotonic time, in ms. */
  readonly dueAt: number;
  report: RegionReport;
}

/**
 * Applies region heartbeats to the region tree, and delays the heartbeats that follow a split. A real PD learns of a
 * split later than the client that requested it, and learns of the new regions only when they have elected a leader. So
 * the tree keeps the old region for `delayMs`, and then has a gap in place of the new regions for another `delayMs`.
 */
export class SplitReports {
  readonly #tree: RegionTree;
  readonly #delayMs: number;
  readonly #monotonic: () => number;
  /** The newest delayed report of each region. */
  readonly #pending = new Map<bigint, Pending>();

  constructor(tree: RegionTree, delayMs: number, monotonic: () => number) {
    this.#tree = tree;
    this.#delayMs = delayMs;
    this.#monotonic = monotonic;
  }

  put(report: RegionReport): void {
    this.applyDue();
    const { region } = report;
    const pending = this.#pending.get(region.id);
    if (pending !== undefined) {
      if (report.term >= pending.report.term) pending.report = report;
      return;
    }
    const known = this.#tree.byId(region.id)?.region;
    const delayMs = known === undefined ? 2 * this.#delayMs : hasShrunk(known, region) ? this.#delayMs : 0;
    if (delayMs === 0) this.#tree.put(report);
    else this.#pending.set(region.id, { dueAt: this.#monotonic() + delayMs, report });
  }

  /** Call before reading the tree. */
  applyDue(): void {
    if (this.#pending.size > 0) this.#applyUntil(this.#monotonic());
  }

  applyAll(): void {
    this.#applyUntil(Infinity);
  }

  #applyUntil(time: number): void {
    for (const [id, { dueAt, report }] of this.#pending) {
      if (dueAt > time) continue;
      this.#pending.delete(id);
      this.#tree.put(report);
    }
  }
}

/** Whether the region has split. It keeps its rightmost part in a split, so its start key moves up. */
function hasShrunk(before: metapb.Region, after: metapb.Region): boolean {
  return Buffer.compare(after.startKey, before.startKey) > 0;
}
