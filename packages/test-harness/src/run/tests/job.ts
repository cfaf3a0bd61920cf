import type { TestResult } from '@tikv-client/sql-test';

/** The unit of work for a worker: a test, or a Python file with all its handlers. */
export interface Job {
  /** Unique within a run. */
  readonly id: string;
  /**
   * Whether the job must run alone. A `partly` exclusive job is run twice: first concurrently with the other jobs, then
   * alone. A Python file uses the second run for its handlers that inject faults.
   */
  readonly exclusive: boolean | 'partly';
  /** A few words on how far the running job has come, if it can tell. */
  readonly progress?: (() => string | undefined) | undefined;
  /** `round` counts the repetitions from 0. */
  run(signal: AbortSignal, round: number, isAlone: boolean): AsyncIterable<TestResult>;
}
