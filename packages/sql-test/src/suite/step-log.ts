import type { Clock } from '@tikv-client/runtime';
import type { StepResult } from './result.js';

/** Which parts of a test ran, how long, and which ones an error ended. */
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

  /** Titles of the steps in which it went wrong first; else of those that are under way. */
  get at(): readonly string[] {
    return this.#failedIn ?? [...this.#open];
  }

  /** In the order of their beginning. One that never ended has failed. */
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
