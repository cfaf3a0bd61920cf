import { readFileSync } from 'node:fs';

/** The input of a test run. */
export interface Plan {
  /** The root of the repository. */
  readonly root: string;
  /** Sources in which each behaviour of `removals.ts` can be switched off at run time, by absolute path. */
  readonly sources: Readonly<Record<string, string>>;
  /**
   * The tests to run, by their ids in the coverage map. Each maps to the number of the behaviour to remove, or -1 for
   * none.
   */
  readonly tests: Readonly<Record<string, number>>;
}

/** The environment variable with the path of the plan. */
export const planVariable = 'REMOVALS_PLAN';

export const readPlan = (): Plan => JSON.parse(readFileSync(process.env[planVariable] ?? '', 'utf8')) as Plan;

/** The global that the sources read. It holds the number of the currently removed behaviour. */
export const switchName = '__removed__';
