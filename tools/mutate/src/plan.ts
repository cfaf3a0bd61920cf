import { readFileSync } from 'node:fs';

/** A test file of a run. */
export interface PlannedFile {
  /** The path from the repository's root. */
  readonly file: string;
  /** The ids of the tests to run. @default all */
  readonly tests?: readonly string[];
}

/** The input of one Vitest process, and of the programs that its tests start. */
export interface Plan {
  /** The test files, in the order in which they run. */
  readonly files: readonly PlannedFile[];
  /** The id of the active mutant. Without one, the run records coverage. */
  readonly mutant?: string;
  /** The file to which the run appends its events, as JSON lines. */
  readonly events: string;
}

export type TestEvent =
  /** A test file starts to load. */
  | { readonly kind: 'file'; readonly file: string }
  | { readonly kind: 'loaded' }
  | { readonly kind: 'test'; readonly id: string }
  /** The code of a mutant ran for the first time since the last event of another kind. */
  | { readonly kind: 'hit'; readonly mutant: string }
  | { readonly kind: 'result'; readonly id: string; readonly name: string; readonly ms: number; readonly state: string }
  | { readonly kind: 'file-end'; readonly hasFailed: boolean };

/** The environment variable with the path of the plan. */
export const planVariable = 'MUTATE_PLAN';

export function readPlan(): Plan {
  return JSON.parse(readFileSync(process.env[planVariable] ?? '', 'utf8')) as Plan;
}
