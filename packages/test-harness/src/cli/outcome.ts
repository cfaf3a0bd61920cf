import type { RunComparison } from '@tikv-client/sql-test';
import type { DemoResult } from '../run/result.js';
import type { TestRunResult } from '../run/tests/run-result.js';

/** An outcome that has a result to report. `findings` are printed before the summary. */
export type ResultOutcome = (
  | { readonly kind: 'tests'; readonly run: TestRunResult; readonly findings?: string | undefined }
  | { readonly kind: 'workloads'; readonly result: DemoResult; readonly findings?: string | undefined }
  | { readonly kind: 'comparison'; readonly run: TestRunResult & { readonly comparison: RunComparison } }
) & {
  /** An error of the run or of closing its target. It is reported as the result's `failure`, and then thrown. */
  readonly error?: unknown;
};

/** The result of the execute step. */
export type CommandOutcome = ResultOutcome | { readonly kind: 'exit'; readonly exitCode: number };
