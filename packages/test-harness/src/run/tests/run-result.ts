import type { Outcome, RunComparison, TestResult } from '@tikv-client/sql-test';

/** The result of a test run. `--json` writes it, and every report is built from it. */
export interface TestRunResult {
  readonly kind: 'tests';
  readonly format: 1;
  /** Whether at least one test passed, none failed, and neither an error nor a signal stopped the run. */
  readonly ok: boolean;
  /** Whether a signal stopped the run early. */
  readonly interrupted: boolean;
  /** The error that stopped the run, or that followed its last test, if any. */
  readonly failure?: string | undefined;
  /** The server's address and version, or `mock connections`. */
  readonly server: string;
  readonly seed: number;
  /** The fraction of each test's nominal row count. Absent for Python plugins. */
  readonly scale?: number | undefined;
  /** The command line that repeats the run. */
  readonly replay: string;
  /** Milliseconds since the Unix epoch. */
  readonly startedAt: number;
  readonly durationMs: number;
  readonly counts: Readonly<Record<Outcome, number>>;
  readonly assertions: number;
  /** In order of completion. A repeated test appears once per round. */
  readonly tests: readonly TestResult[];
  /** The changes since the earlier run that `--compare` named, if any. */
  readonly comparison?: RunComparison | undefined;
}

export function countOutcomes(tests: readonly TestResult[]): Record<Outcome, number> {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const { outcome } of tests) counts[outcome] += 1;
  return counts;
}
