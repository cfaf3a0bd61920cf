import type { Clock } from '@tikv-client/runtime';
import type { StepResult } from './result.js';

/** Records a test's steps, their durations and which of them failed. */
export class StepLog {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #start: number;
  readonly #steps: (Omit<StepResult, 'outcome'> & { outcome?: StepResult['outcome'] })[] = [];
  readonly #open: string[] = [];
  #failedIn: readonly string[] | undefined;

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
    this.#start = clock.monotonic();
  }

  /** The titles of the steps in which the first error occurred, or otherwise of those in progress. */
  get at(): readonly string[] {
    return this.#failedIn ?? [...this.#open];
  }

  /** The steps in starting order. A step that never finished has failed. */
  get results(): readonly StepResult[] {
    return this.#steps.map((step) => ({ ...step, outcome: step.outcome ?? 'failed' }));
  }

  async run<T>(title: string, work: () => Promise<T>): Promise<T> {
    const startedMs = this.#clock.monotonic() - this.#start;
    const place = this.#steps.push({ title, depth: this.#open.length, startedMs, durationMs: 0 }) - 1;
    this.#open.push(title);
    let outcome: StepResult['outcome'] = 'failed';
    try {
      const value = await work();
      outcome = 'passed';
      return value;
    } catch (error) {
      this.#failedIn ??= [...this.#open];
      throw error;
    } finally {
      this.#open.splice(this.#open.lastIndexOf(title), 1);
      const durationMs = this.#clock.monotonic() - this.#start - startedMs;
      this.#steps[place] = { title, depth: this.#steps[place]!.depth, startedMs, durationMs, outcome };
    }
  }
}
