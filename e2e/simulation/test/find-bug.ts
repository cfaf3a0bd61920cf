import { runSeed } from '@tikv-client/simulator';
import { BrokenHistory } from '../broken-history.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import type { ScenarioName } from '../scenarios.js';
import { testedSeeds } from './run-block.js';

/**
 * Searches the tested seeds for one whose history shows a bug, beginning with `first`; when a change of the workload moves a find, the line
 * that it prints says where it went. Resolves to what the checkers say.
 */
export async function findBug(name: ScenarioName, bug: string, first = 0): Promise<string> {
  const scenario = scenarios[name].make({ bug });
  const others = Array.from({ length: testedSeeds }, (_, seed) => seed).filter((seed) => seed !== first);
  for (const seed of [first, ...others]) {
    const { error } = await runSeed(seed, scenario);
    // A call that fails as none should is a find, too; what is asked for here is that the checkers see it.
    if (!(error instanceof BrokenHistory)) continue;
    console.log(`simulation: ${bug} is found by seed ${seed} (${replayCommand(name, bug)(seed, name)})`);
    return error.message;
  }
  throw new Error(`${bug} is not found by any of ${testedSeeds} seeds`);
}
