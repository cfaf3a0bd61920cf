import type { TestResult } from '@tikv-client/sql-test';

/** The unit of work for a worker: a test, or a Python file with all its handlers. */
export interface Job {
  /** Unique within a run. */
  readonly id: string;
  /**
   * Whether the job must run alone. A `partly` exclusive job runs twice: with the others, then alone for its exclusive
   * part.
   */
  readonly exclusive: boolean | 'partly';
  /** `round` counts the repetitions from 0. */
  run(signal: AbortSignal, round: number, isAlone: boolean): AsyncIterable<TestResult>;
}
