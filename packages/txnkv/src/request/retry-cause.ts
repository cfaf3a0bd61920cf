import type { FailedAttempt } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';

/** A cause older than this is no longer what the call is waiting for. */
const recentMs = 10_000;

/** Holds the latest retry cause of a transaction's requests, so that a timeout can report it. */
export class RetryCause {
  readonly #clock: Clock;
  /** The caller's deadline on the monotonic scale. The cause must be recorded before it. */
  readonly deadline: number;
  #latest: FailedAttempt | undefined;

  constructor(clock: Clock, deadline = Infinity) {
    this.#clock = clock;
    this.deadline = deadline;
  }

  note(kind: string, reason: Error): void {
    this.#latest = { kind, reason, time: this.#clock.now() };
  }

  /** Clears the latest cause if it is `reason`. */
  end(reason: Error | undefined): void {
    if (reason !== undefined && this.#latest?.reason === reason) this.#latest = undefined;
  }

  /** The latest cause if it is recent, in the form that `DeadlineExceededError` takes. */
  get attempts(): readonly FailedAttempt[] {
    const latest = this.#latest;
    return latest === undefined || this.#clock.now() - latest.time > recentMs ? [] : [latest];
  }
}
