/** One interval of a run, for charts. */
export interface TimelinePoint {
  /** The start of the interval, in milliseconds since the start of the run. */
  readonly atMs: number;
  /** The number of calls that finished in it. */
  readonly operations: number;
  /** The number of those calls that failed. */
  readonly errors: number;
  /** The median latency in milliseconds. */
  readonly p50Ms: number;
  /** The 99th percentile of latency in milliseconds. */
  readonly p99Ms: number;
}

/**
 * Throughput and latency over time, in at most `maxPoints` intervals. Beyond that, adjacent intervals are merged: their
 * operations are added, their medians averaged, and the larger p99 is kept.
 */
export class Timeline {
  readonly #maxPoints: number;
  #stretchMs: number;
  #points: TimelinePoint[] = [];
  #from = 0;
  #latencies: number[] = [];
  #errors = 0;

  /** Creates a timeline whose intervals are initially `stretchMs` long. `maxPoints` must be even. */
  constructor(stretchMs = 250, maxPoints = 480) {
    this.#stretchMs = stretchMs;
    this.#maxPoints = maxPoints;
  }

  record(atMs: number, latencyMs: number, ok: boolean): void {
    while (atMs >= this.#from + this.#stretchMs) this.#close();
    this.#latencies.push(latencyMs);
    if (!ok) this.#errors += 1;
  }

  points(): { readonly stretchMs: number; readonly points: readonly TimelinePoint[] } {
    const rest = this.#latencies.length > 0 ? [this.#point()] : [];
    return { stretchMs: this.#stretchMs, points: [...this.#points, ...rest] };
  }

  #close(): void {
    this.#points.push(this.#point());
    this.#from += this.#stretchMs;
    this.#latencies = [];
    this.#errors = 0;
    if (this.#points.length >= this.#maxPoints) this.#coarsen();
  }

  #point(): TimelinePoint {
    const sorted = this.#latencies.sort((a, b) => a - b);
    const at = (share: number): number => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
    return { atMs: this.#from, operations: sorted.length, errors: this.#errors, p50Ms: at(0.5), p99Ms: at(0.99) };
  }

  #coarsen(): void {
    const merged: TimelinePoint[] = [];
    for (let at = 0; at + 1 < this.#points.length; at += 2) {
      const [a, b] = [this.#points[at], this.#points[at + 1]];
      if (a !== undefined && b !== undefined) merged.push(join(a, b));
    }
    this.#points = merged;
    this.#stretchMs *= 2;
  }
}

function join(a: TimelinePoint, b: TimelinePoint): TimelinePoint {
  const operations = a.operations + b.operations;
  const p50Ms = operations === 0 ? 0 : (a.p50Ms * a.operations + b.p50Ms * b.operations) / operations;
  return { atMs: a.atMs, operations, errors: a.errors + b.errors, p50Ms, p99Ms: Math.max(a.p99Ms, b.p99Ms) };
}
