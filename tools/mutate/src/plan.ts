import type { Mutant } from '@stryker-mutator/api/core';

/** The input of a test run. */
export interface Plan {
  /** The instrumented sources, with all mutants inactive, by absolute path. */
  readonly sources: Readonly<Record<string, string>>;
  /** The file to which the run appends its events, as JSON lines. */
  readonly events: string;
  /** The ids of mutants that already have a verdict. */
  readonly settled: readonly string[];
  /** The tests that have completed. */
  readonly ended: readonly string[];
  /**
   * A test runs under no mutant if running it under all its remaining mutants would take more CPU time than this. Each
   * mutant that it does not detect costs a full run of the test.
   */
  readonly longestCpuMs: number;
}

export type TestEvent =
  /** A test starts under a mutant. If events stop, the last such mutant is the one that hangs. */
  | { readonly kind: 'try'; readonly mutant: string }
  | { readonly kind: 'noticed'; readonly mutant: string; readonly test: string }
  /**
   * The test has completed. `covered` lists the mutants whose code it executed. `spoilt` means that it now fails
   * without a mutant. `leftOut` means that it ran under no mutant, because running it under all undetected mutants
   * would take too long.
   */
  | {
      readonly kind: 'ended';
      readonly test: string;
      readonly name: string;
      readonly covered: readonly string[];
      readonly spoilt: boolean;
      readonly leftOut: boolean;
    }
  /** Mutants whose code runs while modules load. */
  | { readonly kind: 'static'; readonly mutants: readonly string[] };

export type Verdict = 'noticed' | 'hangs' | 'survived' | 'not tested' | 'constant';

export interface Judged {
  readonly mutant: Mutant;
  readonly verdict: Verdict;
}

/** The environment variable with the path of the plan. */
export const planVariable = 'MUTATE_PLAN';
