import { LatencyRecorder } from './latency-recorder.js';
import { Timeline } from './timeline.js';

/** A time in which nothing ended. */
export interface Stall {
  /** Milliseconds after the start. */
  readonly atMs: number;
  readonly ms: number;
}

/** Numbers of a run, live: a progress line reads them at any time. */
export class RunStatistics {
  readonly latency = new LatencyRecorder();
  readonly byKind = new Map<string, LatencyRecorder>();
  readonly timeline = new Timeline();
  /** Failed calls by the error's code. */
  readonly errors = new Map<string, number>();
  readonly startedAt: number;
  operations = 0;
  /** Raw: compare-and-swaps that found another value. Transactions: attempts that were repeated. */
  conflicts = 0;
  #endedAt: number | undefined;
  #lastAt: number;
  #stall: Stall = { atMs: 0, ms: 0 };

  constructor(startedAt: number) {
    this.startedAt = startedAt;
    this.#lastAt = startedAt;
  }

  get endedAt(): number | undefined {
    return this.#endedAt;
  }

  /** @deprecated Call `end`. */
  set endedAt(at: number | undefined) {
    this.#endedAt = at;
  }

  /** The longest time in which no call ended well. */
  get stall(): Stall {
    return this.#stall;
  }

  record(kind: string, endedAt: number, latencyMs: number, error: string | undefined): void {
    this.operations += 1;
    this.latency.record(latencyMs);
    let own = this.byKind.get(kind);
    if (own === undefined) this.byKind.set(kind, (own = new LatencyRecorder()));
    own.record(latencyMs);
    this.timeline.record(endedAt - this.startedAt, latencyMs, error === undefined);
    if (error !== undefined) this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
    else this.#noteProgress(endedAt);
  }

  end(at: number): void {
    this.#endedAt = at;
    this.#noteProgress(at);
  }

  #noteProgress(at: number): void {
    const ms = at - this.#lastAt;
    if (ms > this.#stall.ms) this.#stall = { atMs: this.#lastAt - this.startedAt, ms };
    this.#lastAt = at;
  }
}
