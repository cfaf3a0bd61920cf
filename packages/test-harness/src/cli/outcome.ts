import type { RunComparison } from '@tikv-client/sql-test';
import type { DemoResult } from '../run/result.js';
import type { TestRunResult } from '../run/tests/run-result.js';

/** The result of the execute step. `findings` are printed before the summary. */
export type CommandOutcome =
  | {
      readonly kind: 'tests';
      readonly run: TestRunResult;
      readonly findings?: string | undefined;
      /** Why closing the target or saving the recording failed. It is thrown once the results are reported. */
      readonly closeError?: unknown;
    }
  | { readonly kind: 'workloads'; readonly result: DemoResult; readonly findings?: string | undefined }
  | { readonly kind: 'comparison'; readonly run: TestRunResult & { readonly comparison: RunComparison } }
  | { readonly kind: 'exit'; readonly exitCode: number };
