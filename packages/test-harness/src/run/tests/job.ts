import type { TestResult } from '@tikv-client/sql-test';

/** What a scheduler hands to a worker: a test, or a plugin's file with all its handlers. */
export interface Job {
  /** For people and for the order: unique in a run. */
  readonly id: string;
  /** No other job may run beside it. `partly`: it runs twice, and does what bears no company when it is alone. */
  readonly exclusive: boolean | 'partly';
  /** `round`: how often it ran before. */
  run(signal: AbortSignal, round: number, isAlone: boolean): AsyncIterable<TestResult>;
}
