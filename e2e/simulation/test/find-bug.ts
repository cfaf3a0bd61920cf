import { runSeed } from '@tikv-client/simulator';
import { BrokenHistory } from '../broken-history.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import type { ScenarioName } from '../scenarios.js';
import { testedSeeds } from './run-block.js';

/**
 * Searches the tested seeds, starting with `first`, for a history that shows a bug, and resolves to the checkers'
 * message, which must match `finding`. If a workload change moves the bug to another seed, it prints that seed.
 */
export async function findBug(name: ScenarioName, bug: string, first = 0, finding = /./): Promise<string> {
  const scenario = scenarios[name].make({ bug });
  const others = Array.from({ length: testedSeeds }, (_, seed) => seed).filter((seed) => seed !== first);
  for (const seed of [first, ...others]) {
    const { error } = await runSeed(seed, scenario);
    // An unexpected call failure would reveal the bug too, but this test requires the checkers to detect it.
    if (!(error instanceof BrokenHistory) || !finding.test(error.message)) continue;
    console.log(`simulation: ${bug} is found by seed ${seed} (${replayCommand(name, bug)(seed, name)})`);
    return error.message;
  }
  throw new Error(`${bug} is not found by any of ${testedSeeds} seeds`);
}
