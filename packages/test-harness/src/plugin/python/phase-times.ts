import type { Clock } from '@tikv-client/runtime';
import type { StepResult } from '@tikv-client/sql-test';

/** Times the phases of a Python test handler, such as `connect`, `enter`, `execute` and `exit`. */
export class PhaseTimes {
  readonly #clock: Clock;
  readonly #begin: number;
  readonly #faults: StepResult[] = [];
  readonly #phases: { readonly title: string; readonly startedMs: number }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#begin = clock.monotonic();
  }

  get phase(): string {
    return this.#phases.at(-1)?.title ?? 'start';
  }

  enter(title: string): void {
    this.#phases.push({ title, startedMs: this.#clock.monotonic() - this.#begin });
  }

  /** Times a fault within the current phase. */
  async run<T>(title: string, work: () => Promise<T>): Promise<T> {
    const startedMs = this.#clock.monotonic() - this.#begin;
    let outcome: StepResult['outcome'] = 'failed';
    try {
      const value = await work();
      outcome = 'passed';
      return value;
    } finally {
      const durationMs = this.#clock.monotonic() - this.#begin - startedMs;
      this.#faults.push({ title, depth: 1, outcome, startedMs, durationMs });
    }
  }

  end(failed: boolean): StepResult[] {
    const endMs = this.#clock.monotonic() - this.#begin;
    const phases = this.#phases.map(({ title, startedMs }, at) => ({
      title,
      depth: 0,
      outcome: failed && at === this.#phases.length - 1 ? 'failed' : 'passed',
      startedMs,
      durationMs: (this.#phases[at + 1]?.startedMs ?? endMs) - startedMs,
    })) satisfies StepResult[];
    return [...phases, ...this.#faults].toSorted((one, other) => one.startedMs - other.startedMs);
  }
}
