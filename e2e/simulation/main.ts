import { describeSeed, runSeed, shrinkSeed } from '@tikv-client/simulator';
import type { SeedResult } from '@tikv-client/simulator';
import { renderTimeline } from '@tikv-client/test-harness';
import { appendFileSync, writeFileSync } from 'node:fs';
import { readArguments, usage } from './arguments.js';
import type { SimulateArguments } from './arguments.js';
import { replayCommand } from './replay.js';
import { scenarios } from './scenarios.js';
import type { ScenarioRow } from './scenarios.js';
import { simulationTimeline } from './simulation-timeline.js';
import { Totals } from './totals.js';

const { scenario: name, tikvVersion, bug, seeds, traced, only, histories, report } = argumentsOrUsage();
const { make }: ScenarioRow = scenarios[name];
const replay = replayCommand(name, bug, tikvVersion);
const lines: string[] = [];
const keep = (line: string): void => void lines.push(line);
const onLine = report === undefined ? (traced ? (line: string): void => console.log(line) : undefined) : keep;
const totals = new Totals();
const onHistory = (history: object): void => {
  if (histories !== undefined) appendFileSync(histories, `${JSON.stringify(history)}\n`);
};
const scenario = make({ tikvVersion, bug, totals, onHistory });
const started = performance.now();
let failures = 0;
let shrinkingMs = 0;
for (const seed of seeds) {
  const result = await runSeed(seed, scenario, { replay, only, onLine });
  totals.countSeed(result);
  if (!result.ok) failures += 1;
  if (!result.ok || traced) console.log(describeSeed(result, traced ? 0 : 20));
  if (report !== undefined) {
    writeFileSync(report, renderTimeline(simulationTimeline(name, result, lines)));
    console.log(`timeline: ${report}`);
  } else if (failures === 1 && !result.ok && only === undefined) shrinkingMs = await showNeededFaults(result);
}
const seconds = (performance.now() - started - shrinkingMs) / 1000;
console.log(totals.toString());
console.log(`${failures} failed, ${seconds.toFixed(1)} s, ${((seconds * 1000) / seeds.length).toFixed(0)} ms per seed`);
process.exitCode = failures > 0 ? 1 : 0;

/**
 * Prints the minimal set of faults that reproduces a failure. Resolves with the time that this took, in milliseconds.
 */
async function showNeededFaults(failed: SeedResult): Promise<number> {
  const begin = performance.now();
  console.log(`minimizing ${failed.played.length} faults, in at most 40 runs ...`);
  const isSame = (error: unknown, first: unknown): boolean =>
    error instanceof Error && first instanceof Error && error.name === first.name;
  const { played, replay: command } = await shrinkSeed(failed, make({ tikvVersion, bug }), {
    maxRuns: 40,
    replay,
    isSame,
  });
  console.log(`faults needed to reproduce the failure: ${played.length === 0 ? 'none' : played.length}`);
  for (const { number, atMs, action } of played) console.log(`  ${number} at ${atMs} ms: ${JSON.stringify(action)}`);
  console.log(`replay with only these faults: ${command}`);
  return performance.now() - begin;
}

function argumentsOrUsage(): SimulateArguments {
  try {
    return readArguments(process.argv.slice(2));
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    return process.exit(2);
  }
}
