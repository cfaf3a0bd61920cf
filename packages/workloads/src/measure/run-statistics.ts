import { LatencyRecorder } from './latency-recorder.js';
import { Timeline } from './timeline.js';

/** A period in which no call succeeded. */
export interface Stall {
  /** Its start, in milliseconds since the start of the run. */
  readonly atMs: number;
  /** Its duration in milliseconds. */
  readonly ms: number;
}

/** The live statistics of a run. They can be read at any time, for example by a progress line. */
export class RunStatistics {
  /** The latency of all calls. */
  readonly latency = new LatencyRecorder();
  /** The latency of each kind of call. */
  readonly byKind = new Map<string, LatencyRecorder>();
  /** Throughput and latency over time. */
  readonly timeline = new Timeline();
  /** The number of failed calls, by error code. */
  readonly errors = new Map<string, number>();
  /** The start of the run, in milliseconds on the monotonic clock. */
  readonly startedAt: number;
  /** The number of calls that have finished, including failures. */
  operations = 0;
  /** The number of conflicts: compare-and-swaps that found another value, or transaction attempts that were retried. */
  conflicts = 0;
  /** When the first client stopped making calls, on the monotonic clock. Calls in flight finish after that. */
  loadEndedAt?: number | undefined;
  #endedAt: number | undefined;
  #lastAt: number;
  #stall: Stall = { atMs: 0, ms: 0 };

  constructor(startedAt: number) {
    this.startedAt = startedAt;
    this.#lastAt = startedAt;
  }

  /** The end of the run on the monotonic clock, or undefined while it is running. */
  get endedAt(): number | undefined {
    return this.#endedAt;
  }

  /** @deprecated Call `end`. */
  set endedAt(at: number | undefined) {
    this.#endedAt = at;
  }

  /** The longest period in which no call succeeded. */
  get stall(): Stall {
    return this.#stall;
  }

  /** Records a finished call. `error` is its error code, or undefined for a success. */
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

  /** Marks the end of the run. */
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
