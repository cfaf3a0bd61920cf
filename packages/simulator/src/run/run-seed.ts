import type { PlayedAction } from '../world/world.js';
import { SeededWorld } from '../world/world.js';
import type { Scenario } from './scenario.js';

/**
 * A function that returns the command to replay a run. If only some of the scheduled actions were performed, `only`
 * lists their numbers.
 */
export type ReplayCommand = (seed: number, scenario: string, only?: readonly number[]) => string;

/** The options of `runSeed`. */
export interface RunSeedOptions {
  /**
   * The function that formats the replay command.
   * @default `npm run simulate -- --scenario NAME --seed SEED [--only NUMBERS]`
   */
  readonly replay?: ReplayCommand | undefined;
  /** The scheduled actions to perform, by their numbers from 0. All others are skipped. @default all */
  readonly only?: readonly number[] | undefined;
  /** A callback that receives each trace line, with its time, as it is added. */
  readonly onLine?: ((line: string) => void) | undefined;
}

/** The result of running a scenario with one seed. */
export interface SeedResult {
  /** The seed of the run. */
  readonly seed: number;
  /** Whether the scenario completed without an error. */
  readonly ok: boolean;
  /** The error of a failed run. */
  readonly error: unknown;
  /** The hash of the trace and the clock's events. Identical runs have the same hash. */
  readonly hash: string;
  /** The number of workload operations. */
  readonly operations: number;
  /** The number of injected faults. */
  readonly faults: number;
  /** The simulated duration in milliseconds. */
  readonly elapsedMs: number;
  /** The command that repeats the run. */
  readonly replay: string;
  /** The actions of all schedules, each with the number that `only` refers to. */
  readonly played: readonly PlayedAction[];
  /** The last lines of the trace. */
  readonly tail: readonly string[];
}

/**
 * Runs a scenario in a new simulated environment (`World`) created from `seed`. A failure is returned in the result,
 * not thrown.
 *
 * @example
 * ```ts
 * const result = await runSeed(42, { name: 'sleep', run: (world) => world.clock.sleep(60_000) });
 * if (!result.ok) console.error(describeSeed(result));
 * ```
 */
export async function runSeed(seed: number, scenario: Scenario, options: RunSeedOptions = {}): Promise<SeedResult> {
  const { only, replay = defaultReplay, onLine } = options;
  const world = new SeededWorld(seed, { only, onLine });
  const { clock, trace } = world;
  let error: unknown;
  let ok = true;
  try {
    await clock.runUntil(scenario.run(world), { limitMs: scenario.limitMs });
  } catch (failure) {
    ok = false;
    error = failure;
    world.note(`failed: ${String(failure)}`);
  }
  trace.add(clock.monotonic(), `end after ${clock.eventCount} events, ${JSON.stringify(world.links.counts())}`);
  return {
    seed,
    ok,
    error,
    hash: trace.hash,
    operations: world.operations,
    faults: world.faults,
    elapsedMs: clock.monotonic(),
    replay: replay(seed, scenario.name, only),
    played: world.played,
    tail: trace.tail(),
  };
}

/** Formats a seed's result. For a failure, it shows the error, the last `lines` of the trace and the replay command. */
export function describeSeed(result: SeedResult, lines = 20): string {
  if (result.ok)
    return `seed ${result.seed}: ok, ${result.operations} operations, ${result.faults} faults, hash ${result.hash}`;
  const { error } = result;
  const what = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return [
    `seed ${result.seed} failed: ${what}`,
    ...(lines === 0 ? [] : result.tail.slice(-lines)).map((line) => `  ${line}`),
    `replay: ${result.replay}`,
  ].join('\n');
}

function defaultReplay(seed: number, scenario: string, only?: readonly number[]): string {
  const part = only === undefined ? '' : ` --only ${only.join(',')}`;
  return `npm run simulate -- --scenario ${scenario} --seed ${seed}${part}`;
}
