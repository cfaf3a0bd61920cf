import type { Outcome, RunComparison, TestResult } from '@tikv-client/sql-test';

/** A run of tests, suites and plugins alike: every report is made from it, and `--json` writes it. */
export interface TestRunResult {
  readonly kind: 'tests';
  readonly format: 1;
  /** Something ran and nothing failed. */
  readonly ok: boolean;
  /** Ended by a signal before all tests were through. */
  readonly interrupted: boolean;
  /** What it ran on, with its version; `mock connections` where no server was. */
  readonly server: string;
  readonly seed: number;
  /** Share of the rows that tests are meant for. Absent where they use none. */
  readonly scale?: number | undefined;
  /** The command that runs the same again. */
  readonly replay: string;
  /** Since the Unix epoch. */
  readonly startedAt: number;
  readonly durationMs: number;
  readonly counts: Readonly<Record<Outcome, number>>;
  readonly assertions: number;
  /** In the order in which they ended. A test that was repeated is here as often as it ran. */
  readonly tests: readonly TestResult[];
  /** What changed since an earlier run, where it was compared with one. */
  readonly comparison?: RunComparison | undefined;
}

export function countOutcomes(tests: readonly TestResult[]): Record<Outcome, number> {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const { outcome } of tests) counts[outcome] += 1;
  return counts;
}
