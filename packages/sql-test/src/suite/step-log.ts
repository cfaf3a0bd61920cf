import type { Clock } from '@tikv-client/runtime';
import type { StepResult } from './result.js';

/** Records a test's steps, their durations and which of them failed. */
export class StepLog {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #start: number;
  readonly #steps: (Omit<StepResult, 'outcome'> & { outcome?: StepResult['outcome'] })[] = [];
  readonly #open: string[] = [];
  /** The steps that were in progress when each error first left one of them. */
  readonly #failedIn = new Map<unknown, readonly string[]>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
    this.#start = clock.monotonic();
  }

  /** The titles of the steps in which an error occurred, or otherwise of those in progress. */
  stepsOf(error: unknown): readonly string[] {
    return this.#failedIn.get(error) ?? [...this.#open];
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
      this.#failedIn.set(error, this.stepsOf(error));
      throw error;
    } finally {
      this.#open.splice(this.#open.lastIndexOf(title), 1);
      const durationMs = this.#clock.monotonic() - this.#start - startedMs;
      this.#steps[place] = { title, depth: this.#steps[place]!.depth, startedMs, durationMs, outcome };
    }
  }
}
