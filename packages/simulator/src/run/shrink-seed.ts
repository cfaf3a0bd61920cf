import type { RunSeedOptions, SeedResult } from './run-seed.js';
import { runSeed } from './run-seed.js';
import type { Scenario } from './scenario.js';
import { smallestPart } from './smallest-part.js';

/** The options of `shrinkSeed`. */
export interface ShrinkSeedOptions extends Pick<RunSeedOptions, 'replay'> {
  /** The maximum number of runs. @default 60 */
  readonly maxRuns?: number | undefined;
  /**
   * Returns whether a run failed for the same reason as the original run.
   * @default the errors have the same name, and the same message up to the first colon or number
   */
  readonly isSame?: ((error: unknown, first: unknown) => boolean) | undefined;
}

/**
 * Minimizes the faults of a failed seed. It reruns the seed with subsets of its faults until none can be removed or
 * `maxRuns` is reached. Returns a failure of the same kind whose `replay` injects only the remaining faults.
 *
 * If the seed also fails without faults, no fault remains. If no subset reproduces the failure, `failed` is returned.
 */
export async function shrinkSeed(
  failed: SeedResult,
  scenario: Scenario,
  options: ShrinkSeedOptions = {},
): Promise<SeedResult> {
  const { maxRuns = 60, isSame = isSameKind, replay } = options;
  let smallest = failed;
  const numbers = failed.played.map(({ number }) => number);
  await smallestPart(
    numbers,
    async (only) => {
      const result = await runSeed(failed.seed, scenario, { only, replay });
      if (result.ok || !isSame(result.error, failed.error)) return false;
      smallest = result;
      return true;
    },
    maxRuns,
  );
  return smallest;
}

function isSameKind(error: unknown, first: unknown): boolean {
  return kindOf(error) === kindOf(first);
}

function kindOf(error: unknown): string {
  if (!(error instanceof Error)) return typeof error;
  return `${error.name} ${/^[^:\d\n]*/.exec(error.message)?.[0] ?? ''}`;
}
