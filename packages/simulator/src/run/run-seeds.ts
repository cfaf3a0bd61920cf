import type { RunSeedOptions, SeedResult } from './run-seed.js';
import { runSeed } from './run-seed.js';
import type { Scenario } from './scenario.js';

/** The options of `runSeeds`. */
export interface RunSeedsOptions extends RunSeedOptions {
  /** The first seed. */
  readonly from: number;
  /** The number of seeds. */
  readonly count: number;
  /** The number of failures after which the run stops. @default 1 */
  readonly maxFailures?: number | undefined;
  /** A callback that receives each seed's result, for example to show progress. */
  readonly onSeed?: ((result: SeedResult) => void) | undefined;
  /** A signal that aborts the run before the next seed. */
  readonly signal?: AbortSignal | undefined;
}

/** The totals of running a scenario with many seeds. */
export interface SwarmResult {
  /** Whether every seed passed. */
  readonly ok: boolean;
  /** The number of seeds that ran. */
  readonly seeds: number;
  /** The number of workload operations. */
  readonly operations: number;
  /** The number of injected faults. */
  readonly faults: number;
  /** The lowest number of operations in any one seed. */
  readonly minOperations: number;
  /** The lowest number of faults in any one seed. */
  readonly minFaults: number;
  /** @deprecated Use `minOperations`. */
  readonly leastOperations: number;
  /** @deprecated Use `minFaults`. */
  readonly leastFaults: number;
  /** The simulated duration of all seeds together, in milliseconds. */
  readonly elapsedMs: number;
  /** The results of the failed seeds. */
  readonly failures: readonly SeedResult[];
}

/** Runs a scenario with consecutive seeds, one at a time. */
export async function runSeeds(options: RunSeedsOptions, scenario: Scenario): Promise<SwarmResult> {
  const failures: SeedResult[] = [];
  const totals = { seeds: 0, operations: 0, faults: 0, minOperations: Infinity, minFaults: Infinity, elapsedMs: 0 };
  for (let seed = options.from; seed < options.from + options.count; seed++) {
    options.signal?.throwIfAborted();
    const result = await runSeed(seed, scenario, options);
    options.onSeed?.(result);
    totals.seeds += 1;
    totals.operations += result.operations;
    totals.faults += result.faults;
    totals.minOperations = Math.min(totals.minOperations, result.operations);
    totals.minFaults = Math.min(totals.minFaults, result.faults);
    totals.elapsedMs += result.elapsedMs;
    if (!result.ok) failures.push(result);
    if (failures.length >= (options.maxFailures ?? 1)) break;
  }
  const formerNames = { leastOperations: totals.minOperations, leastFaults: totals.minFaults };
  return { ok: failures.length === 0, ...totals, ...formerNames, failures };
}

/** Formats the totals of `runSeeds` as one line. */
export function describeSwarm(scenario: string, swarm: SwarmResult): string {
  const { seeds, operations, faults, minOperations, minFaults, elapsedMs, failures } = swarm;
  return (
    `${scenario}: ${seeds} seeds, ${operations} operations (min ${minOperations}), ${faults} faults (min ${minFaults}), ` +
    `${(elapsedMs / 1000).toFixed(0)} s simulated, ${failures.length} failed`
  );
}
