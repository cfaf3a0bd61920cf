import { describeSeed, runSeed } from '@tikv-client/simulator';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import type { ScenarioRow } from '../scenarios.js';
import { Totals } from '../totals.js';

/** Whether this is `npm run soak`, which runs more seeds than `npm test` and `.ci/run`. */
export const isSoak = process.env['TEST_SOAK'] === '1';

/**
 * The number of raw seeds that `npm run soak` runs, and of the seeds that are searched for a seeded bug. Each block of
 * seeds has its own file, so that blocks run in parallel.
 */
export const testedSeeds = 100;

/** The timeout of one block on a busy machine, in milliseconds. */
export const blockTimeoutMs = 600_000;

const leastOperations = 500;
const leastFaults = 5;
const mostFailures = 3;

/** How many seeds one file of each scenario runs. */
const blockSizes = { raw: 25, txn: 30, serializable: 10, feed: 5, 'feed-v2': 3 } as const;

/**
 * Runs the seeds of a block and prints their totals. Returns the problems: failed seeds with their replay commands, and
 * insufficient activity.
 */
export async function runBlock(block: number, name: keyof typeof blockSizes = 'raw'): Promise<readonly string[]> {
  const row: ScenarioRow = scenarios[name];
  const size = blockSizes[name];
  const from = block * size;
  const totals = new Totals();
  const scenario = row.make({ totals });
  const failures: string[] = [];
  for (let seed = from; seed < from + size && failures.length < mostFailures; seed += 1) {
    const result = await runSeed(seed, scenario, { replay: replayCommand(name) });
    totals.countSeed(result);
    if (!result.ok) failures.push(describeSeed(result));
  }
  console.log(`simulation of ${name}, seeds ${from} to ${from + totals.seeds - 1}:\n${totals.toString()}`);
  return failures.length > 0 ? failures : shortcomings(totals, size, row);
}

/** Reports insufficient activity, because seeds that pass only because nothing happened prove nothing. */
function shortcomings(totals: Totals, size: number, row: ScenarioRow): readonly string[] {
  const found: string[] = [];
  if (totals.seeds < size) found.push(`${totals.seeds} seeds`);
  if (totals.leastOperations < leastOperations) found.push(`a seed of ${totals.leastOperations} operations`);
  if (totals.leastFaults < leastFaults) found.push(`a seed of ${totals.leastFaults} faults`);
  return [...found, ...missedFaults(totals, row)];
}

/** Returns the faults and effects that a scenario has to have, and that its seeds did not. */
export function missedFaults(totals: Totals, { faults, felt }: ScenarioRow): readonly string[] {
  const found: string[] = [];
  for (const kind of faults) if (totals.faultsOf(kind) === 0) found.push(`no fault of kind ${kind}`);
  for (const counter of felt) {
    if (totals.get(counter) === 0) found.push(`the faults were not felt: ${counter} 0`);
  }
  return found;
}
